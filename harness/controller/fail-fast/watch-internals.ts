// --fail-fast for what clients do not see: looks at the nodes' status, assertions and logs from time to time, with the checkers
// that run at the end of the run.

import { budget, type Checker } from '../../../checkers/checker.ts';
import { isWait } from '../../../checkers/faults/liveness.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { stableLine } from '../../core/crash-logs/crash-site.ts';
import type { Node, UnexpectedExit } from '../../core/environment.ts';
import type { System } from '../../core/system.ts';
import { roleTraitsOf } from '../../core/system-roles.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { type Assertion, assertionChecker } from '../../facts/assertions.ts';
import { hasConsensusChecks } from '../../facts/raft-roles.ts';
import type { StatusLine } from '../../facts/status-lines.ts';
import { logMarks } from '../../nemesis/files/log-marks.ts';
import { invariantChecker, isOfCrash, nodesOf } from '../../verdict/live.ts';
import { isKnownViolation } from '../../verdict/names.ts';
import { followLog } from './follow-log.ts';

const minIntervalMs = 250;
/** Each look reads the whole history, so a long run looks less often. */
const intervalShare = 1 / 20;

/** Whether --fail-fast can stop a run of this system with any workload. */
export function canStopWithoutClients(system: System): boolean {
  return hasInternalChecks(system) || hasConsensusChecks(system);
}

export function hasInternalChecks(whole: System): boolean {
  const { status, assertionOutput, logs, roles = [] } = whole;
  return (
    roleTraitsOf(whole).administration?.membersSeenBy !== undefined ||
    (status ?? assertionOutput ?? logs?.never) !== undefined ||
    roles.some(({ system }) => hasInternalChecks(system))
  );
}

export interface Internals {
  readonly nodes: readonly Pick<Node, 'name' | 'logFiles'>[];
  readonly neverLogged: ReadonlyMap<string, readonly RegExp[]>;
  /** The invariants and assertions that the store may break. */
  readonly allow: readonly string[];
  /** Signatures and kinds to ignore. */
  readonly known: readonly string[];
  readonly history: () => History;
  readonly samples: () => readonly StatusLine[];
  readonly exits: () => readonly UnexpectedExit[];
  readonly assertions: () => Promise<readonly Assertion[]>;
  readonly onViolation: (sentence: string) => void;
}

export class InternalsWatch {
  readonly #internals: Internals;
  readonly #logs: readonly (readonly [node: string, readNewLines: () => readonly string[]])[];
  /** The forbidden lines of the last look. They wait for one more, since they may be the start of a crash. */
  #suspects: readonly { readonly node: string; readonly text: string }[] = [];
  #nextAt = 0;
  #isFaultChanging = false;
  #isLooking = false;

  constructor(internals: Internals) {
    this.#internals = internals;
    const logged = internals.nodes.filter(({ name }) => internals.neverLogged.has(name));
    this.#logs = logged.flatMap(({ name, logFiles }) =>
      logFiles.map((file) => [name, followLog(file)] as const),
    );
  }

  /** Must receive every event of the history, after it has been recorded. */
  observe({ process, type, f, time }: Op): void {
    // A fault excuses some violations, but the checkers see it only once its call has completed.
    if (process === 'nemesis') this.#isFaultChanging = type === 'invoke' && !isWait(f);
    if (time < this.#nextAt || this.#isFaultChanging || this.#isLooking) return;
    this.#nextAt = time + Math.max(minIntervalMs * nanosPerMs, time * intervalShare);
    void this.#look();
  }

  async #look(): Promise<void> {
    const { allow, history, assertions, onViolation } = this.#internals;
    const recorded = history();
    this.#isLooking = true;
    // The check at the end of the run reports any error.
    const check = async () =>
      this.#forbiddenLine(recorded) ??
      (await this.#newViolation(invariantChecker(this.#internals.samples(), allow), recorded)) ??
      (await this.#newViolation(assertionChecker(await assertions(), allow), recorded));
    const sentence = await check().catch(() => undefined);
    this.#isLooking = false;
    if (sentence !== undefined) onViolation(sentence);
  }

  async #newViolation(checker: Checker, history: History): Promise<string | undefined> {
    const { violations = [] } = await checker.check(history, budget({}), { isPartial: true });
    return violations.find(({ name }) => !isKnownViolation(this.#internals.known, checker.name, name))
      ?.sentence;
  }

  #forbiddenLine(history: History): string | undefined {
    const { neverLogged, known, exits } = this.#internals;
    const earlier = this.#suspects;
    this.#suspects = this.#logs.flatMap(([node, readNewLines]) =>
      readNewLines()
        .filter((text) => neverLogged.get(node)?.some((pattern) => text.search(pattern) !== -1))
        .map((text) => ({ node, text })),
    );
    if (earlier.length === 0) return undefined;
    const [excused, nodes] = [logMarks(history), nodesOf(history, { exits: [...exits(), ...earlier] })];
    const found = earlier.find(
      (line) =>
        !excused.has(line.node) &&
        !isOfCrash(line, exits()) &&
        !isKnownViolation(known, 'logs', stableLine(line.text, nodes)),
    );
    return found && `${found.node} logged a forbidden line`;
  }
}

// --fail-fast for what clients do not see: looks at the nodes' status, assertions and logs from time to time, with the checkers
// that run at the end of the run.

import { budget, type Checker } from '../../../checkers/checker.ts';
import { isWait } from '../../../checkers/faults/liveness.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { stableLine } from '../../core/crash-logs/crash-site.ts';
import type { System } from '../../core/system.ts';
import { forbiddenPatterns, roleTraitsOf } from '../../core/system-roles.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { type Assertion, assertionChecker } from '../../facts/assertions.ts';
import { matchesAny } from '../../facts/node-logs.ts';
import { hasConsensusChecks } from '../../facts/raft-roles.ts';
import type { StatusLine } from '../../facts/status-lines.ts';
import { logMarks } from '../../nemesis/files/log-marks.ts';
import { invariantChecker, isOfCrash, nodesOf } from '../../verdict/live.ts';
import { isKnownViolation } from '../../verdict/names.ts';
import { GrowingFile } from '../observers/logs/growing-file.ts';
import type { RunningTest } from '../state/running-test.ts';

const maxReadBytes = 4 * 1024 * 1024;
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

/** What the observers have collected so far. */
interface Internals {
  readonly samples: () => readonly StatusLine[];
  readonly assertions: () => Promise<readonly Assertion[]>;
}

export class InternalsWatch {
  readonly #test: RunningTest;
  readonly #internals: Internals;
  readonly #logs: readonly {
    readonly node: string;
    readonly patterns: readonly RegExp[];
    readonly log: GrowingFile;
  }[];
  /** The forbidden lines of the last look. They wait for one more, since they may be the start of a crash. */
  #suspects: readonly { readonly node: string; readonly text: string }[] = [];
  #nextAt = 0;
  #isFaultChanging = false;
  #isLooking = false;

  constructor(test: RunningTest, internals: Internals) {
    this.#test = test;
    this.#internals = internals;
    const neverLogged = forbiddenPatterns(test.plan.system, test.plan.summary.nodes);
    this.#logs = test.environment.nodes.flatMap(({ name: node, logFiles }) => {
      const patterns = neverLogged.get(node);
      return patterns ? logFiles.map((file) => ({ node, patterns, log: new GrowingFile(file) })) : [];
    });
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
    const { plan, state } = this.#test;
    const { samples, assertions } = this.#internals;
    const { allow = [] } = plan.summary;
    const recorded = state.history();
    this.#isLooking = true;
    // The check at the end of the run reports any error.
    const check = async () =>
      this.#forbiddenLine(recorded) ??
      (await this.#newViolation(invariantChecker(samples(), allow), recorded)) ??
      (await this.#newViolation(assertionChecker(await assertions(), allow), recorded));
    const sentence = await check().catch(() => undefined);
    this.#isLooking = false;
    if (sentence !== undefined) state.endForViolation(sentence);
  }

  async #newViolation(checker: Checker, history: History): Promise<string | undefined> {
    const { violations = [] } = await checker.check(history, budget({}), { isPartial: true });
    return violations.find(({ name }) => !this.#isKnown(checker.name, name))?.sentence;
  }

  #forbiddenLine(history: History): string | undefined {
    const earlier = this.#suspects;
    this.#suspects = this.#logs.flatMap(({ node, patterns, log }) =>
      [...log.newLines(maxReadBytes)]
        .filter((text) => matchesAny(text, patterns))
        .map((text) => ({ node, text })),
    );
    if (earlier.length === 0) return undefined;
    const { crashes } = this.#test.state;
    const [excused, nodes] = [logMarks(history), nodesOf(history, { exits: [...crashes, ...earlier] })];
    const found = earlier.find(
      (line) =>
        !excused.has(line.node) &&
        !isOfCrash(line, crashes) &&
        !this.#isKnown('logs', stableLine(line.text, nodes)),
    );
    return found && `${found.node} logged a forbidden line`;
  }

  #isKnown(check: string, name: string): boolean {
    return isKnownViolation(this.#test.plan.continueAfter ?? [], check, name);
  }
}

// --fail-fast for Raft's rules: checks all messages again whenever their number has doubled, so the total cost is linear.

import { setImmediate } from 'node:timers/promises';
import type { Op } from '../../../checkers/history/operation.ts';
import { checkPrefix } from '../../../checkers/raft/check-prefix.ts';
import type { RaftRecording } from '../../../checkers/raft/events.ts';
import type { Sliced } from '../../../checkers/raft/slices.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import type { StatusLine } from '../../facts/status-lines.ts';
import type { JudgedRun } from '../../verdict/check-run.ts';
import { circumstancesOf, judgeRaft, possibleCircumstancesOf } from '../../verdict/live.ts';
import { isKnownViolation, raftCheck } from '../../verdict/names.ts';
import type { RaftWatch } from '../observers/raft/raft-watch.ts';

const firstCheckEvents = 250;
/** All checks together then read at most twice as much as the final one. */
const growth = 2;

export interface BreachWatchOptions {
  readonly raft: Pick<RaftWatch, 'eventCount' | 'recording' | 'mayBeReplaced' | 'endWith'>;
  /** Signatures and kinds to ignore. */
  readonly known: readonly string[];
  readonly run: () => JudgedRun;
  readonly samples: () => readonly StatusLine[];
  readonly onViolation: (sentence: string) => void;
}

export class BreachWatch {
  readonly #options: BreachWatchOptions;
  #nextCount = firstCheckEvents;
  #isLooking = false;
  #isStopped: boolean;

  constructor(options: BreachWatchOptions) {
    this.#options = options;
    this.#isStopped = options.known.includes(raftCheck);
  }

  /** Must receive every event of the history, after it has been recorded. */
  observe({ process, f, value }: Pick<Op, 'process' | 'f' | 'value'>): void {
    // The final check is near, so another would cost more than it can save.
    if (process === 'nemesis' && f === 'phase' && value === 'recovery') this.#nextCount = Infinity;
    const { eventCount } = this.#options.raft;
    if (eventCount < this.#nextCount || this.#isLooking || this.#isStopped) return;
    this.#nextCount = eventCount * growth;
    // The check at the end of the run reports any error.
    this.#look().catch(() => this.stop());
  }

  /** Abandons a check that is under way. */
  stop(): void {
    this.#isStopped = true;
  }

  async #look(): Promise<void> {
    const { raft, onViolation } = this.#options;
    const recording = raft.recording();
    if (recording === undefined) return;
    this.#isLooking = true;
    const run = this.#options.run();
    const check = this.#newViolation(recording, run);
    let step = check.next();
    while (!step.done) {
      // Virtual time stands still during the check, and a pause could reorder a simulated run.
      if (!traitsOf(run.plan.environment).hasVirtualTime) await setImmediate();
      if (this.#isStopped) return;
      step = check.next();
    }
    if (step.value !== undefined && !(await raft.mayBeReplaced(recording)) && !this.#isStopped) {
      this.stop();
      raft.endWith(recording);
      onViolation(step.value);
    }
    this.#isLooking = false;
  }

  *#newViolation(recording: RaftRecording, run: JudgedRun): Sliced<string | undefined> {
    const actual = circumstancesOf(run, this.#options.samples());
    const { findings, settled } = yield* checkPrefix(recording, actual, possibleCircumstancesOf(run, actual));
    const { violations = [] } = judgeRaft(findings, run).parts?.[raftCheck] ?? {};
    const found = violations
      .filter(({ name }) => settled.some(({ rule }) => rule === name))
      .find(({ name }) => !isKnownViolation(this.#options.known, raftCheck, name));
    return found && `${found.name}: ${found.sentence}`;
  }
}

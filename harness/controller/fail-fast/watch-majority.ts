// --fail-fast for a healthy majority that serves nothing, or no read without a write.

import { liveness } from '../../../checkers/faults/liveness.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { JudgedRun } from '../../verdict/check-run.ts';
import { minTimeoutMs, settledOutage, settledReadStall } from '../../verdict/live.ts';
import {
  idleReadsCheck,
  idleReadsSignature,
  isKnownViolation,
  majorityCheck,
  majoritySignature,
} from '../../verdict/names.ts';

/** Each look reads the whole history, so a long run looks less often. */
const intervalShare = 1 / 10;

export interface MajorityWatchOptions {
  /** Signatures and kinds to ignore. */
  readonly known: readonly string[];
  readonly run: () => JudgedRun;
  readonly onViolation: (sentence: string) => void;
}

export class MajorityWatch {
  readonly #options: MajorityWatchOptions;
  /** Those whose violations are not known. */
  readonly #checks: readonly ((run: JudgedRun) => string | undefined)[];
  #nextAt = minTimeoutMs * nanosPerMs;
  /** Only a call of the nemesis ends a healthy period. */
  #hasNewCall = false;
  #lastCallAt = 0;

  constructor(options: MajorityWatchOptions) {
    const { known } = options;
    this.#options = options;
    // If the system never recovers, the whole run reports that in place of the outage.
    const isOutageKnown =
      known.includes(liveness) || isKnownViolation(known, majorityCheck, majoritySignature);
    this.#checks = [
      ...(isOutageKnown ? [] : [settledOutage]),
      ...(isKnownViolation(known, idleReadsCheck, idleReadsSignature) ? [] : [settledReadStall]),
    ];
  }

  /** Must receive every event of the history, after it has been recorded. */
  observe({ process, type, time }: Op): void {
    if (this.#checks.length === 0) return;
    if (this.#hasNewCall && time > this.#lastCallAt && time >= this.#nextAt) this.#look(time);
    if (process !== 'nemesis' || type === 'invoke') return;
    this.#hasNewCall = true;
    this.#lastCallAt = time;
  }

  #look(time: number): void {
    this.#hasNewCall = false;
    this.#nextAt = time * (1 + intervalShare);
    const run = this.#options.run();
    const [sentence] = this.#checks.flatMap((check) => check(run) ?? []);
    // The interpreter may be in the middle of starting a call.
    if (sentence !== undefined) queueMicrotask(() => this.#options.onViolation(sentence));
  }
}

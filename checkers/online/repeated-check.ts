// Checks online by rechecking the whole history each time it grows by a quarter.

import { type History, HistoryBuilder } from '../history/history.ts';
import type { Op } from '../history/operation.ts';
import type { LiveChecker, OnlineVerdict } from './live-checker.ts';

export interface WholeCheck {
  /** What it checks, in the plural. */
  readonly subject: string;
  /** Checking more ops would slow down the run. */
  readonly maxOps: number;
  /** Returns the violation's sentence. */
  findViolation(history: History): string | undefined;
}

export class RepeatedCheck implements LiveChecker {
  readonly #whole: WholeCheck;
  readonly #history = new HistoryBuilder();
  #size = 0;
  #checked = 0;
  #verdict: OnlineVerdict = { validity: 'valid so far', sentence: 'no violation so far' };

  constructor(whole: WholeCheck) {
    this.#whole = whole;
  }

  append(op: Op): void {
    if (op.process === 'nemesis' || this.#verdict.validity !== 'valid so far') return;
    this.#history.append(op);
    this.#size++;
    if (op.type !== 'invoke' && this.#size > this.#checked * 1.25 + 20) this.#check();
  }

  verdict(): OnlineVerdict {
    return this.#verdict;
  }

  finish(): OnlineVerdict {
    if (this.#size > this.#checked && this.#verdict.validity === 'valid so far') this.#check();
    return this.#verdict;
  }

  #check(): void {
    this.#checked = this.#size;
    if (this.#size > this.#whole.maxOps) {
      const sentence = `too many ${this.#whole.subject} to check during the run`;
      this.#verdict = { validity: 'unknown', sentence };
      return;
    }
    const sentence = this.#whole.findViolation(this.#history.build());
    if (sentence !== undefined) this.#verdict = { validity: 'invalid', sentence };
  }
}

// Checks transactions online, by rechecking the whole history each time it grows by a quarter.

import { budget } from '../checker.ts';
import { HistoryBuilder } from '../history/history.ts';
import type { Op } from '../history/operation.ts';
import type { Level } from '../transactions/levels.ts';
import { tableOfHistory } from '../transactions/table-of-history.ts';
import { checkTransactions, isBroken, resultOf } from '../transactions/transactional.ts';
import type { LiveChecker, OnlineVerdict } from './live-checker.ts';

/** Checking more ops would slow down the run. */
const maxOps = 500_000;
const checkMs = 200;
const explanationMs = 5_000;

export class OnlineTransactions implements LiveChecker {
  readonly #level: Level;
  readonly #history = new HistoryBuilder();
  #size = 0;
  #checked = 0;
  #verdict: OnlineVerdict = { validity: 'valid so far', sentence: 'no violation so far' };

  constructor(level: Level = 'strict-serializable') {
    this.#level = level;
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
    if (this.#size > maxOps) {
      const sentence = 'too many transactions to check during the run';
      this.#verdict = { validity: 'unknown', sentence };
      return;
    }
    const history = this.#history.build();
    if (!isBroken(tableOfHistory(history), this.#level, budget({ timeMs: checkMs }))) return;
    const { summary } = resultOf(
      history,
      checkTransactions(tableOfHistory(history), this.#level, budget({ timeMs: explanationMs })),
      { consistency: this.#level },
    );
    this.#verdict = { validity: 'invalid', sentence: summary };
  }
}

// One pass over a history: the answers that it uses, and what it learns about the questions that it comes across.

import { type Answers, type QuestionName, questions } from './questions.ts';

export class Reading {
  /** The alternatives that this pass tries. */
  readonly assumed: readonly QuestionName[];
  /** The answers that are not in doubt, because the user or the history gave them. */
  readonly settled: Answers;
  /** The questions that came up. */
  readonly open = new Set<QuestionName>();
  /** By question: the part of the history that raised it, such as `matchedCount 0`. */
  readonly examples = new Map<QuestionName, string>();

  constructor(assumed: readonly QuestionName[] = [], settled: Answers = {}) {
    this.assumed = assumed;
    this.settled = settled;
  }

  /** Whether the alternative holds. To be called only where the answer changes what a call means. */
  assumes(name: QuestionName, example?: string): boolean {
    this.open.add(name);
    if (example !== undefined) this.examples.set(name, example);
    return this.settled[name] ?? this.assumed.includes(name);
  }

  get assumptions(): readonly string[] {
    return this.assumed.map((name) => questions[name].assumption);
  }
}

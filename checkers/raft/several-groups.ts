// Several Raft groups whose messages do not name them look like one group that breaks the rules all the time, even without faults.

import type { Breach } from './rule-names.ts';
import { is, type Step } from './steps.ts';

/** One group goes back to an earlier leader only for a reply that was late. */
const maxReturns = 4;

export class SeveralGroups {
  readonly #firstFaultAt: number;
  readonly #followed = new Set<string>();
  #current = '';
  #returns = 0;
  #sign: string | undefined;

  constructor(firstFaultAt: number) {
    this.#firstFaultAt = firstFaultAt;
  }

  learn(step: Step): void {
    if (step.time >= this.#firstFaultAt || !is(step, 'send', 'append-reply') || !step.message.success) return;
    const leader = `${step.peer} in term ${step.message.term}`;
    if (leader !== this.#current && this.#followed.has(leader) && ++this.#returns > maxReturns)
      this.#sign ??= `nodes kept following both ${this.#current} and ${leader}`;
    this.#followed.add(leader);
    this.#current = leader;
  }

  /** What suggests that the steps belong to several groups, as a clause. Undefined if nothing does. */
  sign(breaches: readonly Breach[]): string | undefined {
    return (
      breaches.find(({ rule, time }) => rule === 'diverged' && time < this.#firstFaultAt)?.fact ?? this.#sign
    );
  }
}

// Tells a store that loses entries from one that asks for entries which it has. A restart or a shorter append can explain a loss, so
// a refusal below the floor without either shows the habit.

import type { RefusalForm } from './refusals.ts';

/** For each unexplained hint, so many explained ones are needed. */
const minHintRatio = 20;
const minExactHints = 2;

export class RefusalHabits {
  /** A follower has gone back a fixed distance when nothing could explain a loss. */
  backsOff = false;
  readonly #denials = { explained: 0, unexplained: 0 };
  readonly #hints = { explained: 0, unexplained: 0, exact: 0 };

  add(form: RefusalForm, isExplained: boolean): void {
    if (form === 'exact') this.#hints.exact++;
    else if (form === 'back-off') this.backsOff ||= !isExplained;
    else if (form !== 'harmless')
      (form === 'denial' ? this.#denials : this.#hints)[isExplained ? 'explained' : 'unexplained']++;
  }

  /** Whether an explained refusal of this form proves a loss, given all refusals of the run. */
  proves(form: RefusalForm): boolean {
    if (form === 'back-off') return false;
    if (form === 'denial') return this.#denials.explained >= this.#denials.unexplained;
    const { explained, unexplained, exact } = this.#hints;
    return explained >= minHintRatio * unexplained && (form === 'hint' || exact >= minExactHints);
  }
}

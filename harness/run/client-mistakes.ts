// Mistakes in a user's client code that show in the outcomes of its calls. They change no verdict, but belong beside it.

import type { OpError } from '../../checkers/history/operation.ts';

/** The code of such an outcome. Its message has the place in the user's file. */
const mistakeCode = 'client-mistake';
const shown = 10;

export class ClientMistakes {
  readonly #counts = new Map<string, { readonly message: string; count: number }>();

  /** Returns a note on the first mistake of its kind. */
  add({ code, message = '' }: OpError): string | undefined {
    if (code !== mistakeCode) return undefined;
    // Values and keys may differ each time, the place does not.
    const key = /\([^()]+:\d+\)/.exec(message)?.[0] ?? message;
    const known = this.#counts.get(key);
    if (known !== undefined) known.count++;
    else this.#counts.set(key, { message, count: 1 });
    return known === undefined && this.#counts.size <= shown ? noteOn(message) : undefined;
  }

  notes(): readonly string[] {
    return [...this.#counts.values()]
      .toSorted((a, b) => b.count - a.count)
      .slice(0, shown)
      .map(
        ({ message, count }) =>
          `${noteOn(message)} (${count} call${count === 1 ? '' : 's'} without a result)`,
      );
  }
}

function noteOn(message: string): string {
  return `bug in client code: ${message}`;
}

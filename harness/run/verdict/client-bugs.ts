// Bugs in a user's client code that show up in call outcomes. They do not change the verdict, but are reported next to it.

import type { OpError } from '../../../checkers/history/operation.ts';

/** The error code for such an outcome. The message includes the location in the user's file. */
const clientBugCode = 'client-mistake';
const shown = 10;

export class ClientBugs {
  readonly #counts = new Map<string, { readonly message: string; count: number }>();

  /** Returns a note for the first occurrence of each bug. */
  add({ code, message = '' }: OpError): string | undefined {
    if (code !== clientBugCode) return undefined;
    // Deduplicate by location, since keys and values can differ each time.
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

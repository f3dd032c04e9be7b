// Finds the commits that a leader made while its log may have had entries that it never sent. One of those may have removed a member.

import { endOf, type Position, type Transfer } from '../events.ts';

export class Backlogs {
  /** By term, the highest index that its leader has sent. */
  readonly #sent = new Map<number, number>();
  /** By term, the highest commit index that cannot depend on an unsent change. */
  readonly #cleared = new Map<number, number>();

  add({ kind, message }: Transfer): void {
    if (kind !== 'send' || message.type !== 'append') return;
    const { term, entries, commit } = message;
    const end = endOf(message)?.index;
    if (end === undefined) return;

    const configurationAt = entries.findLastIndex(({ isConfiguration }) => isConfiguration);
    if (configurationAt >= 0)
      this.addConfiguration({ term, index: end - entries.length + configurationAt + 1 });

    if (end < (this.#sent.get(term) ?? -Infinity)) return;
    this.#sent.set(term, end);
    // A small batch may have reached a limit in bytes, and a heartbeat may be empty because entries are in flight.
    if (entries.length === 0 && commit === end) this.#clear(term, end);
  }

  /** The leader of this term has sent a configuration entry with this index. */
  addConfiguration({ term, index }: Position): void {
    // The next change cannot begin before this one is committed.
    this.#clear(term, index - 1);
  }

  #clear(term: number, index: number): void {
    this.#cleared.set(term, Math.max(index, this.#cleared.get(term) ?? -Infinity));
  }

  mayHideChange(term: number, commitIndex: number): boolean {
    return commitIndex > (this.#cleared.get(term) ?? -Infinity);
  }
}

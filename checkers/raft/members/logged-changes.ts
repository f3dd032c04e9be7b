// Finds the entries of a whole run that may have changed the members. A leader may act on such an entry before it sends it, so the
// rules must know them in advance.

import { DefaultMap, IndexSet } from '../collections.ts';
import { type Append, isUnread, type Position, type Transfer } from '../events.ts';
import { markedByFields, type SightedEntry } from './member-fields.ts';

export interface LoggedChange extends Position {
  /** When the entry was first seen. Absent if it stands for entries that were not read. */
  readonly time?: number;
}

/** The entries that were made in one term. */
class TermEntries {
  readonly read = new IndexSet();
  /** By index. */
  readonly configurations = new Map<number, LoggedChange>();
  /** By index, the entries that have fields named after members. */
  readonly withFields = new Map<number, Omit<SightedEntry, 'beginsTerm'>>();
  /** Undefined until an append shows the entry before it. */
  firstIndex: number | undefined;
  /** The highest index that any message has named. */
  lastIndex = 0;

  /** In order. */
  sighted(term: number): readonly SightedEntry[] {
    const indexes = [...new Set([...this.read, ...this.withFields.keys()])].sort((a, b) => a - b);
    return indexes.map((index, place) => ({
      ...(this.withFields.get(index) ?? { index, term }),
      ...(this.configurations.has(index) && { isConfiguration: true }),
      beginsTerm: place === 0,
    }));
  }

  get areAllRead(): boolean {
    return this.lastIndex === 0 || this.read.size > this.lastIndex - (this.firstIndex ?? -Infinity);
  }
}

export class ChangeSurvey {
  readonly #terms = new DefaultMap<number, TermEntries>(() => new TermEntries());
  /** The cluster was created with the entries of earlier terms. */
  #firstTerm = Infinity;
  /** Entries that precede every readable append may come from a leader whose election was not read either. */
  #firstUnreadTerm = Infinity;
  #hasUnreadEntries = false;

  add({ message, time, sentAs }: Transfer): void {
    if (sentAs !== undefined) return;
    if (message.type === 'append' || (message.type === 'vote' && !message.isPreVote))
      this.#firstTerm = Math.min(this.#firstTerm, message.term);
    if (message.type === 'append') this.#addAppend(message, time);
    else if (message.type === 'snapshot') this.#name(message.last);
    else if (isUnread(message) && message.mayHoldEntries) this.#addUnreadEntries(message.term);
  }

  #addUnreadEntries(term = 0): void {
    this.#hasUnreadEntries = true;
    if (this.#terms.size === 0) this.#firstUnreadTerm = Math.min(this.#firstUnreadTerm, term);
  }

  #addAppend({ term: leaderTerm, prev = { index: 0, term: 0 }, entries }: Append, time: number): void {
    this.#name(prev);
    for (const [i, { term, isConfiguration, memberFields }] of entries.entries()) {
      const index = prev.index + 1 + i;
      const ofTerm = this.#name({ index, term: term || leaderTerm });
      if (isConfiguration && !ofTerm.configurations.has(index))
        ofTerm.configurations.set(index, { index, term: term || leaderTerm, time });
      if (memberFields && !ofTerm.withFields.has(index))
        ofTerm.withFields.set(index, { index, term: term || leaderTerm, time, memberFields });
      if (term === 0) this.#hasUnreadEntries = true;
      else ofTerm.read.add(index);
      if ((entries[i - 1] ?? prev).term < term) ofTerm.firstIndex ??= index;
    }
  }

  #name({ index, term }: Position): TermEntries {
    const ofTerm = this.#terms.of(term);
    ofTerm.lastIndex = Math.max(ofTerm.lastIndex, index);
    return ofTerm;
  }

  #areFounding(term: number, { areAllRead, lastIndex }: TermEntries): boolean {
    // A change is never the first entry of a log.
    const mayHideChange = term >= this.#firstUnreadTerm && !areAllRead && lastIndex > 1;
    return term < this.#firstTerm && !mayHideChange;
  }

  /** Adds the configurations that only their fields mark, and returns them. Must be called after the last message. */
  resolveFields(): readonly Position[] {
    const terms = [...this.#terms].sort(([a], [b]) => a - b);
    if (terms.every(([, { withFields }]) => withFields.size === 0)) return [];
    const marked = [...markedByFields(terms.flatMap(([term, entries]) => entries.sighted(term)))];
    for (const entry of marked) this.#terms.of(entry.term).configurations.set(entry.index, entry);
    return marked;
  }

  get hasConfigurations(): boolean {
    return [...this.#terms.values()].some(({ configurations }) => configurations.size > 0);
  }

  /** Whether the store may make a change that it never sends. An ordinary field counts too, since it may mark that change. */
  get mentionsMembers(): boolean {
    return [...this.#terms.values()].some(
      ({ configurations, withFields }) => configurations.size > 0 || withFields.size > 0,
    );
  }

  /** In order of term and index. */
  result(voterCount: number): readonly LoggedChange[] {
    // Entries that were never sent hold at most one change, which lowers the majority only of an even number.
    const doubtsMissingEntries = this.#hasUnreadEntries || (this.mentionsMembers && voterCount % 2 === 0);
    const terms = [...this.#terms].filter(([term, entries]) => term > 0 && !this.#areFounding(term, entries));
    const changes: LoggedChange[] = [];
    // A leader may change the members only after it has committed an entry of its own term. Some stores write the members as that
    // entry, in their first term or in all.
    let restatesMembers = true;
    for (const [term, entries] of terms.sort(([a], [b]) => a - b)) {
      const configurations = [...entries.configurations.values()].sort((a, b) => a.index - b.index);
      const beginsWithMembers = configurations.some(({ index }) => index === entries.firstIndex);
      if (changes.length > 0 || (entries.firstIndex !== undefined && !beginsWithMembers))
        restatesMembers = false;
      for (const entry of configurations)
        if (!restatesMembers || entry.index !== entries.firstIndex) changes.push(entry);
      if (doubtsMissingEntries && !entries.areAllRead) changes.push({ index: entries.lastIndex, term });
    }
    return changes;
  }
}

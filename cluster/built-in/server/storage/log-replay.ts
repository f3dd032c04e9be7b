// Replays a log batch by batch. Pure.

import type { Entry, HardState, Index, Term } from '../../raft/messages.ts';
import type { LogBatch } from './log-batch.ts';

export interface LogState {
  readonly hardState: HardState;
  /** The index of the next entry. */
  readonly next: Index;
}

/** Throws RangeError if the batch does not continue the ones before. */
export function stateAfter({ hardState, next }: LogState, batch: LogBatch): LogState {
  const { reset, truncateFrom = Number.POSITIVE_INFINITY, append } = batch;
  const end = Math.min(reset === undefined ? next : reset.index + 1, truncateFrom);
  const [first] = append;
  if (first !== undefined && first.index !== end) {
    throw new RangeError(`entry ${first.index} follows entry ${end - 1}`);
  }
  return { hardState: batch.hardState ?? hardState, next: end + append.length };
}

export class LogReplay {
  state: LogState = { hardState: { term: 0, votedFor: null }, next: 1 };
  /** Without gaps. A snapshot covers the entries before the first. */
  entries: Entry[] = [];
  #isStarted = false;

  /** The index of the first entry. */
  get first(): Index {
    return this.state.next - this.entries.length;
  }

  /** Throws RangeError if the batch does not continue the ones before. */
  add(batch: LogBatch): void {
    const { opening = this.state.next, reset, append } = batch;
    // If the first remaining segment does not start at 1, the older entries were compacted.
    if (!this.#isStarted) this.restart(opening);
    else if (opening !== this.state.next) {
      throw new RangeError(`a segment continues with entry ${opening} after entry ${this.state.next - 1}`);
    }
    this.#isStarted = true;
    const { first } = this;
    this.state = stateAfter(this.state, batch);
    const end = this.state.next - append.length;
    this.entries.length = reset === undefined ? Math.max(0, end - first) : 0;
    for (const entry of append) this.entries.push(entry);
  }

  /** Drops all entries and continues with this index. */
  restart(next: Index): void {
    this.entries = [];
    this.state = { ...this.state, next };
  }

  /** `undefined` if the entry is not in the log. */
  termAt(index: Index): Term | undefined {
    return this.entries[index - this.first]?.term;
  }
}

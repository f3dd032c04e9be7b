// The open operations at an event. Advances event by event, and rewinds when the search returns to a
// checkpoint.

import { NEVER } from '../subhistory.ts';
import type { Kind, Timeline } from './timeline.ts';

export class OpenOperations {
  readonly timeline: Timeline;
  /** By kind, the rows of the open operations that will complete, in the order of completion. */
  readonly rows: readonly [number[], number[], number[]] = [[], [], []];
  /** By class, the invocation events of the crashed operations so far. */
  readonly crashed = new Map<number, number[]>();

  constructor(timeline: Timeline) {
    this.timeline = timeline;
  }

  advance(event: number): void {
    if ((event & 1) === 0) this.#add(event >> 1);
    else this.#remove(event >> 1);
  }

  /** Undoes `advance` for the most recent event. */
  rewind(event: number): void {
    if ((event & 1) === 0) this.#remove(event >> 1);
    else this.#add(event >> 1);
  }

  #add(row: number): void {
    const { start, end } = this.timeline;
    const rows = this.#listFor(row);
    if (end[row] === NEVER) {
      rows.push(start[row] as number);
      return;
    }
    let at = rows.push(row) - 1;
    for (; at > 0 && (end[rows[at - 1] as number] as number) > (end[row] as number); at--) {
      rows[at] = rows[at - 1] as number;
    }
    rows[at] = row;
  }

  #remove(row: number): void {
    const rows = this.#listFor(row);
    if (this.timeline.end[row] !== NEVER) {
      // The operation that completes is the first one.
      for (let at = rows[0] === row ? 1 : rows.indexOf(row) + 1; at < rows.length; at++)
        rows[at - 1] = rows[at] as number;
      rows.pop();
    } else if (rows.length === 1) this.crashed.delete(this.timeline.class[row] as number);
    else rows.pop();
  }

  #listFor(row: number): number[] {
    const { class: classOf, kind, end } = this.timeline;
    if (end[row] !== NEVER) return this.rows[kind[row] as Kind];
    const index = classOf[row] as number;
    const starts = this.crashed.get(index) ?? [];
    this.crashed.set(index, starts);
    return starts;
  }
}

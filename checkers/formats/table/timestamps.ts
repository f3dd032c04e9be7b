// Converts the times of a recording to integer nanoseconds that never decrease, in the order of the file.

import { isJsonObject, type Json } from '../../json.ts';
import { parseDate } from './table-times.ts';

export class Timestamps {
  /** The number of ops without a usable time. */
  missing = 0;
  /** The number of times that are not whole nanoseconds, such as seconds with a fraction. They show only the order. */
  inexact = 0;
  /** By the index of the op, the times that the history cannot have: inexact ones, and those earlier than an earlier op's. */
  readonly replaced = new Map<number, number>();
  /** The first time, if times are dates or too large for a number, such as nanoseconds since 1970. Others are relative to it. */
  #origin: bigint | undefined;

  get backward(): number {
    return this.replaced.size - this.inexact;
  }

  /** `before`: the time of the op before `index` in the history. */
  next(time: Json | undefined, before: number, index: number): number {
    const recorded = this.#numberOf(time);
    if (recorded === undefined) {
      this.missing++;
      return before;
    }
    if (!Number.isSafeInteger(recorded)) this.inexact++;
    else if (recorded >= before) return recorded;
    this.replaced.set(index, recorded);
    return before;
  }

  #numberOf(time: Json | undefined): number | undefined {
    // Jepsen writes -1 for a missing time.
    if (typeof time === 'number') return time === -1 ? undefined : time;
    const text = textOf(time);
    if (/^\d{1,25}\.\d+$/.test(text)) return Number(text);
    const nanos = /^\d{1,25}$/.test(text) ? BigInt(text) : parseDate(text)?.nanos;
    if (nanos === undefined) return undefined;
    this.#origin ??= nanos;
    return Number(nanos - this.#origin);
  }
}

/** The text of a string, of a large EDN integer, or of an `#inst`. */
function textOf(time: Json | undefined): string {
  const wrapped = isJsonObject(time) ? (time['edn/integer'] ?? time['edn/tagged']) : time;
  const text: Json | undefined = Array.isArray(wrapped) && wrapped[0] === 'inst' ? wrapped[1] : wrapped;
  return typeof text === 'string' ? text : '';
}

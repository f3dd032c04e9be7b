// Converts the times of a recording to integer nanoseconds that never decrease, in the order of the file.

import type { Json } from '../../json.ts';

export class Timestamps {
  /** The number of ops without a usable time. */
  missing = 0;
  /** By the index of the op, the timestamps that are earlier than an earlier op's. */
  readonly backward = new Map<number, number>();
  /** The first time, if times are too large for a number, such as nanoseconds since 1970. Others are relative to it. */
  #origin: bigint | undefined;

  /** `before`: the time of the op before `index` in the history. */
  next(time: Json | undefined, before: number, index: number): number {
    const nanos = this.#nanosOf(time);
    if (nanos !== undefined && nanos >= before) return nanos;
    if (nanos === undefined) this.missing++;
    else this.backward.set(index, nanos);
    return before;
  }

  #nanosOf(time: Json | undefined): number | undefined {
    if (typeof time === 'number') return Number.isSafeInteger(time) && time >= 0 ? time : undefined;
    const digits = digitsOf(time);
    if (digits === undefined) return undefined;
    const nanos = BigInt(digits);
    this.#origin ??= nanos;
    return Number(nanos - this.#origin);
  }
}

/** The digits of a string or of a large EDN integer. */
function digitsOf(time: Json | undefined): string | undefined {
  const isObject = typeof time === 'object' && time !== null && !Array.isArray(time);
  const text = isObject ? (time as { readonly [name: string]: Json })['edn/integer'] : time;
  return typeof text === 'string' && /^\d{1,25}$/.test(text) ? text : undefined;
}

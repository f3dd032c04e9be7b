// Parses the timestamps at the start of log lines. A log has one time zone, so only differences matter.

const stamp = /(?:(\d{4})[-/](\d\d)[-/](\d\d)[T ]|\b)(\d\d):(\d\d):(\d\d)/;
const fractions = /[.,](\d{1,9})/y;
const dayMs = 24 * 60 * 60 * 1000;

export class LogClock {
  /** The last prefix, up to and including its seconds. Many lines share it. */
  #prefixHead = '';
  /** The Unix time of that second, in milliseconds. */
  #second = 0;
  #lastMs = 0;
  #midnights = 0;
  #origin: { readonly second: number; readonly nanos: number } | undefined;

  /** The length of the last prefix up to its seconds; 0 if it has no time. */
  get length(): number {
    return this.#prefixHead.length;
  }

  /** Nanoseconds since the first time; undefined if the prefix has none. */
  timeIn(prefix: string): number | undefined {
    if (this.#prefixHead === '' || !prefix.startsWith(this.#prefixHead)) this.#findSecond(prefix);
    fractions.lastIndex = this.#prefixHead.length;
    return this.timeAt(Number((fractions.exec(prefix)?.[1] ?? '').padEnd(9, '0')));
  }

  /** Converts a time within the second of the last prefix. */
  timeAt(nanos: number): number | undefined {
    if (this.#prefixHead === '') return undefined;
    this.#origin ??= { second: this.#second, nanos };
    const time = (this.#second - this.#origin.second) * 1e6 + nanos - this.#origin.nanos;
    return Number.isSafeInteger(time) ? time : undefined;
  }

  #findSecond(prefix: string): void {
    this.#prefixHead = '';
    const found = stamp.exec(prefix);
    if (found === null) return;
    const [whole, year, month = 1, day = 1, ...clock] = found;
    const [hours, minutes, seconds] = clock.map(Number);
    const ms = Date.UTC(Number(year ?? 1970), Number(month) - 1, Number(day), hours, minutes, seconds);
    // Without a date, a time that goes back by hours belongs to the next day.
    if (year === undefined && ms < this.#lastMs - dayMs / 2) this.#midnights++;
    this.#lastMs = ms;
    this.#second = ms + this.#midnights * dayMs;
    this.#prefixHead = prefix.slice(0, found.index + whole.length);
  }
}

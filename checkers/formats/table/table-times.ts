// Parses the times of a table: numbers in any unit, or dates with a time of day. The results are bigints, because a number
// would round nanoseconds since 1970.

import { FormatError } from '../../history/history-file-error.ts';
import { bare } from '../../json-errors.ts';
import { digitsOf, type TimeColumn, type Unit } from './table-columns.ts';

const numeric = /^(-?)(\d{1,30})(?:[.,](\d{1,30}))?(?:[eE]([+-]?\d{1,2}))?$/;
const dated =
  /^(\d{4}[-/]\d\d[-/]\d\d|\d\d\.\d\d\.\d{4})[T ](\d\d:\d\d)(?::(\d\d)(?:[.,](\d{1,12}))?)? ?(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)?(?: [A-Z]{3,5})?(?: m=\S{1,30})?$/i;
/** 01/02/2024 may be 1 February or 2 January. */
const ambiguous = /^\d{1,2}\/\d{1,2}\/\d{2,4}\b/;
/** Placeholders for the end of a call that did not end, such as Go's zero time and the largest integers. */
const noTime = /^(?:-1|[+-]?inf(?:inity)?|nan|nat|0001-01-01T00:00:00Z|[4-9]\d{18}|\d{20})$/i;

export class TimeReader {
  readonly #unit: Unit;
  /** Whether numbers have a decimal comma. */
  readonly #hasCommas: boolean;
  /** Whether dates have a time zone, as the first date does. */
  #hasZones: boolean | undefined;

  /** `unit` applies to columns without a unit in their name. */
  constructor(unit: Unit, hasCommas: boolean) {
    this.#unit = unit;
    this.#hasCommas = hasCommas;
  }

  /** Whether the cell means that the call did not end. */
  isMissing(text: string): boolean {
    return text === '' || noTime.test(text);
  }

  /** In nanoseconds. Throws a FormatError. */
  read(text: string, { name, unit = this.#unit }: TimeColumn, line: number): bigint {
    const nanos = this.#number(text, name, unit, line) ?? this.#date(text, name, line);
    if (nanos !== undefined) return nanos;
    if (ambiguous.test(text)) {
      throw new FormatError(
        `${name} is ${bare(text)}, where day and month are ambiguous; write dates as 2024-02-01 10:00:00.123`,
        { line },
      );
    }
    const allowed = 'a number such as 12.5, or a timestamp such as 2024-02-01T10:00:00.123Z';
    throw new FormatError(`${name} is ${text === '' ? 'missing' : bare(text)}; expected ${allowed}`, {
      line,
    });
  }

  #number(text: string, name: string, unit: Unit, line: number): bigint | undefined {
    const [whole, sign = '', digits = '', fraction = '', power = '0'] = numeric.exec(text) ?? [];
    if (whole === undefined) return undefined;
    if (fraction !== '' && text.includes(',') !== this.#hasCommas) {
      const other = this.#hasCommas
        ? 'other cells have a decimal comma'
        : 'the comma could be a thousands separator';
      throw new FormatError(`${name} is ${bare(text)}, but ${other}; use one decimal separator throughout`, {
        line,
      });
    }
    const decimals = digitsOf(unit) + Number(power);
    if (Number(power) > 0 && decimals - fraction.length > digitsOf('ms')) {
      throw new FormatError(
        `${name} is ${bare(text)}, which a spreadsheet has rounded; format the column as integers`,
        { line },
      );
    }
    if (decimals < 0) return BigInt(sign + digits) / 10n ** BigInt(-decimals);
    return BigInt(sign + digits + fraction.padEnd(decimals, '0').slice(0, decimals));
  }

  #date(text: string, name: string, line: number): bigint | undefined {
    const date = parseDate(text);
    if (date === undefined) return undefined;
    this.#hasZones ??= date.hasZone;
    if (this.#hasZones !== date.hasZone) {
      throw new FormatError(
        `${name} is ${bare(text)}, but other timestamps have ${date.hasZone ? 'no' : 'a'} time zone; use one format throughout`,
        { line },
      );
    }
    return date.nanos;
  }
}

/** A date with a time of day, in nanoseconds since 1970. One without a zone counts as UTC. */
export function parseDate(text: string): { readonly nanos: bigint; readonly hasZone: boolean } | undefined {
  const [whole, date = '', minutes = '', seconds = '00', fraction = '', zone] = dated.exec(text) ?? [];
  if (whole === undefined) return undefined;
  const day = date.includes('.') ? date.split('.').reverse().join('-') : date.replaceAll('/', '-');
  const millis = Date.parse(`${day}T${minutes}:${seconds}Z`);
  const mayOverflow = day.slice(-2) > '28' || minutes >= '24';
  if (Number.isNaN(millis) || (mayOverflow && new Date(millis).toISOString().slice(0, 10) !== day))
    return undefined;
  const utcMillis = millis - offsetOf(zone) * 60_000;
  const nanos = BigInt(utcMillis) * 1_000_000n + BigInt(fraction.padEnd(9, '0').slice(0, 9));
  return { nanos, hasZone: zone !== undefined };
}

/** The offset from UTC in minutes. */
function offsetOf(zone = ''): number {
  const [, sign, hours, minutes = '0'] = /^([+-])(\d\d):?(\d\d)?$/.exec(zone) ?? [];
  return sign === undefined ? 0 : (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes));
}

/**
 * The likely unit of a column without one in its name. The size of times since 1970 shows their unit. For other times only the
 * order matters, and milliseconds are assumed unless the numbers are too large.
 */
export function likelyUnit(first: string): Unit {
  const whole = Number.parseInt(first, 10);
  for (const [unit, perSecond] of [
    ['s', 1],
    ['ms', 1e3],
    ['us', 1e6],
    ['ns', 1e9],
  ] as const) {
    if (whole > 1e9 * perSecond && whole < 4e9 * perSecond) return unit;
  }
  return whole > 1e9 ? 'ns' : 'ms';
}

/**
 * Like {@link likelyUnit}, given the longest text in the column and the largest distance from its first number. Nanoseconds since the
 * start of a run can have the size of seconds since 1970, but no run takes months.
 */
export function unitOfTimes(longest: string, maxDistance: number): Unit {
  const unit = likelyUnit(longest);
  return maxDistance * 10 ** digitsOf(unit) > Number.MAX_SAFE_INTEGER / 2 ? 'ns' : unit;
}

/** Says so if neither the names of the time columns nor the size of their `longest` number show the unit. */
export function guessedUnitNotes(columns: readonly TimeColumn[], longest: string, unit: Unit): string[] {
  const isShown =
    columns.some((column) => column.unit !== undefined) || !(Number(longest.replace(',', '.')) < 1e9);
  if (isShown) return [];
  const advice = 'if the durations look wrong, end its name with _s, _ms, _us or _ns';
  return [`${bare(columns[0]?.name ?? '')} has no unit, so ${unit} is a guess; ${advice}`];
}

// Reads a calendar day as people write it, unless it has several readings. Pure.

import { UsageError } from '../../core/errors.ts';

type Reading = readonly [year: string, month: string, day: string];

const monthNames = [
  'january',
  'february',
  'march',
  'april',
  'may',
  'june',
  'july',
  'august',
  'september',
  'october',
  'november',
  'december',
];

/** The day as in `2027-12-31`. Throws UsageError that begins with `what`. */
export function parseDay(text: string, what: string): string {
  const [day, other] = new Set(readingsOf(text).flatMap((reading) => isoDayOf(reading) ?? []));
  if (day === undefined)
    throw new UsageError(
      `${what} is ${text}; it must be a date such as 2027-03-31: a day that exists, with a four-digit year and no time`,
    );
  if (other !== undefined)
    throw new UsageError(
      `${what} is ${text}, which is ambiguous, because the day or the month may come first; write ${day} or ${other}`,
    );
  return day;
}

/** A year at the start is followed by the month. Before a year at the end, either order is common. */
function readingsOf(text: string): readonly Reading[] {
  const separated = text
    .trim()
    .toLowerCase()
    .replace(/^(\d{4})(\d\d)(\d\d)$/, '$1-$2-$3')
    .replace(/(?<=\d)(?:st|nd|rd|th)\b/, '');
  const [first = '', second = '', third = '', ...more] = separated.split(/[\s,./-]+/);
  if (more.length > 0) return [];
  if (/^\d{4}$/.test(first)) return [[first, second, third]];
  return [
    [third, second, first],
    [third, first, second],
  ];
}

/** Undefined if there is no such day. */
function isoDayOf([year, month, day]: Reading): string | undefined {
  const named = month.length < 3 ? -1 : monthNames.findIndex((name) => name.startsWith(month));
  const monthNumber = named === -1 ? month : String(named + 1);
  const iso = `${year}-${monthNumber.padStart(2, '0')}-${day.padStart(2, '0')}`;
  return new Date(`${iso}T00:00:00Z`).toJSON()?.slice(0, 10) === iso ? iso : undefined;
}

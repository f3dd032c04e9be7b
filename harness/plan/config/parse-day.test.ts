import { expect, it } from 'vitest';
import { parseDay } from './parse-day.ts';

it.each([
  ['2027-12-31', '2027-12-31'],
  ['2027/12/31', '2027-12-31'],
  ['2027/1/2', '2027-01-02'],
  ['20271231', '2027-12-31'],
  ['31.12.2027', '2027-12-31'],
  ['12/31/2027', '2027-12-31'],
  ['03/03/2027', '2027-03-03'],
  ['31 Dec 2027', '2027-12-31'],
  ['01-FEB-2027', '2027-02-01'],
  ['February 1st, 2027', '2027-02-01'],
  ['Sept. 2, 2027', '2027-09-02'],
])('%s is %s', (text, day) => {
  expect(parseDay(text, 'until')).toBe(day);
});

it.each(['01/02/2027', '1.2.2027'])('%s is refused with both of its readings', (text) => {
  expect(() => parseDay(text, 'until')).toThrow(
    `until is ${text}, which is ambiguous, because the day or the month may come first; write 2027-02-01 or 2027-01-02`,
  );
});

it.each(['', 'soon', '2027-02-30', '2027-31-12', '31/12/27', 'Dec 2027', '1 Ju 2027', '2027-12-31 12:00'])(
  '"%s" is not a day',
  (text) => {
    expect(() => parseDay(text, 'until')).toThrow(`until is ${text}; it must be a date such as 2027-03-31`);
  },
);

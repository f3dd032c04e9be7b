import { expect, it } from 'vitest';
import { isOfCrash } from './crash-lines.ts';

const log = [
  'WARNING: DATA RACE',
  'a',
  'b',
  'ERROR checksum mismatch',
  '{"level":"panic"}',
  'panic: no snapshot',
  'main.apply()',
];
const exit = { node: 'n1', code: 2, signal: null, lastWords: log.join('\n') };

it.each([
  ['n1', 'panic: no snapshot', true],
  ['n1', '{"level":"panic"}', true],
  ['n1', 'WARNING: DATA RACE', false],
  ['n1', 'ERROR checksum mismatch', false],
  ['n2', 'panic: no snapshot', false],
])('the line of %s "%s" belongs to the crash of n1: %s', (node, text, expected) => {
  expect(isOfCrash({ node, text }, [exit])).toBe(expected);
});

it('without a report, only the quoted error belongs to the crash', () => {
  const lines = ['WARNING: DATA RACE', '2030-01-01T00:00:00Z ERROR cannot open the log'];
  const exits = [{ ...exit, code: 1, lastWords: lines.join('\n') }];
  expect(lines.map((text) => isOfCrash({ node: 'n1', text }, exits))).toEqual([false, true]);
});

import { expect, it } from 'vitest';
import { isOfCrash } from './crash-lines.ts';

const log = ['WARNING: DATA RACE', 'a', 'b', 'c', '{"level":"panic"}', 'panic: no snapshot', 'main.apply()'];
const exit = { node: 'n1', code: 2, signal: null, lastWords: log.join('\n') };

it.each([
  ['n1', 'panic: no snapshot', true],
  ['n1', '{"level":"panic"}', true],
  ['n1', 'WARNING: DATA RACE', false],
  ['n2', 'panic: no snapshot', false],
])('the line of %s "%s" belongs to the crash of n1: %s', (node, text, expected) => {
  expect(isOfCrash({ node, text }, [exit])).toBe(expected);
});

import { expect, it } from 'vitest';
import { matchesShown } from './shown-output.fixture.ts';

const valid = `VALID: my-store is linearizable under 4 kills
3 nodes · 3,580 operations · 24.4 s

Report:  faultline-runs/register/2027-01-04T222850-356Z/report.html
Next:    npx faultline open`;

const simulated = { command: 'faultline test register --env sim --system ./store.mjs', output: valid };
const real = { command: 'faultline test', output: valid };

it('numbers, run directories and line breaks may differ', () => {
  const printed = `VALID: my-store is linearizable
under 12 kills
5 nodes · 80 operations · 900 ms

Report:  faultline-runs/other/report.html
Next:    faultline open`;
  expect(matchesShown(simulated, printed)).toBe(true);
});

it.each([
  ['another word', valid.replace('kills', 'pauses')],
  ['a missing line', valid.replace(/^3 nodes.*\n/m, '')],
  ['a further line', `${valid}\nWarnings: none`],
])('%s outdates a simulated result, but not one in real time', (_, printed) => {
  expect(matchesShown(simulated, printed)).toBe(false);
  expect(matchesShown(real, printed)).toBe(true);
});

it.each([
  ['another verdict', `IN${valid}`],
  ['another suggestion', valid.replace('open', 'why')],
  ['no output', ''],
])('%s outdates a result in real time', (_, printed) => {
  expect(matchesShown(real, printed)).toBe(false);
});

it('an excerpt must have its words and its source lines', () => {
  const excerpt = { command: 'faultline why', output: '…\n  in save at tiny.c:19' };
  expect(matchesShown(excerpt, 'Steps\n  in save at tiny.c:19\nmore')).toBe(true);
  expect(matchesShown(excerpt, 'Steps\n  in save at tiny.c:18')).toBe(false);
});

it('the numbers of other programs must be the same', () => {
  expect(matchesShown({ command: 'curl URL', output: '{"value":7}' }, '{"value":8}')).toBe(false);
});

import { expect, it } from 'vitest';
import { faultCountText } from './fault-count.ts';

const kill = { atMs: 0, tookMs: 0, f: 'kill' };
const ownStorm = { ...kill, f: 'start-storm' };
const storm = { ...ownStorm, value: { electionMs: 500, clients: 'steady' } };

it.each([
  ['no fault', []],
  ['a storm without strikes', [storm]],
  ['1 fault', [storm, kill]],
  ['2 faults', [ownStorm, kill]],
])('counts %s', (text, calls) => {
  expect(faultCountText(calls.map((call) => [call]))).toBe(text);
});

import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { History } from '../history/history.ts';
import type { Json } from '../json.ts';
import { builtInChecker, type ObjectChecker } from '../registry.ts';
import { makeLiveChecker } from './make-live-checker.ts';

type Call = readonly [f: string, value: Json, result: Json];

function historyOf(calls: readonly Call[]): History {
  return History.of(
    calls.flatMap(([f, value, result], time) => [
      { process: 0, type: 'invoke', time, f, value },
      { process: 0, type: 'ok', time, f, value: result },
    ]),
  );
}

function liveVerdict(spec: ObjectChecker, history: History) {
  const checker = makeLiveChecker(spec);
  for (const op of history) checker?.append(op);
  return checker?.verdict();
}

describe.each<[ObjectChecker['checker'], string, (n: number) => Call, Call]>([
  ['ids', 'duplicated', (n) => ['generate', null, n], ['generate', null, 1]],
  ['echo', 'changed', (n) => ['echo', n, n], ['echo', 1, 2]],
  ['bank', 'negative', (n) => ['read', null, [n, 100 - n]], ['read', null, [-1, 101]]],
  ['fencing', 'stale', (n) => ['put', n, n], ['put', 1, 1]],
])('the live checker of %s', (checker, kind, rightCall, wrongCall) => {
  const calls = Array.from({ length: 60 }, (_, n) => rightCall(n));
  const wrong = historyOf(calls.with(30, wrongCall));

  it('reports what the final check does', async () => {
    const { summary } = await builtInChecker({ checker }).check(wrong, budget({}));
    expect(liveVerdict({ checker }, wrong)).toEqual({ validity: 'invalid', sentence: summary });
  });

  it('accepts a correct history and an allowed anomaly', () => {
    expect(liveVerdict({ checker }, historyOf(calls))?.validity).toBe('valid so far');
    expect(liveVerdict({ checker, allow: [kind] }, wrong)?.validity).toBe('valid so far');
  });
});

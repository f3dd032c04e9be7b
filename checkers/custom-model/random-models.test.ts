// Random custom models with every combination of features, compared with a brute force that runs the user's functions directly.

import { expect, it } from 'vitest';
import { budget } from '../checker.ts';
import * as fc from '../fast-check.fixture.ts';
import { History, type NewOp } from '../history/history.ts';
import type { Call, Result } from '../history/operation.ts';
import { legal } from '../model.ts';
import { OnlineChecker } from '../online/online-checker.ts';
import { sampleSize } from '../sample-size.fixture.ts';
import { check } from './check-custom.ts';
import type { CustomModel } from './complete-model.ts';

const small = fc.nat({ max: 2 });
const someOf = fc.uniqueArray(small, { minLength: 1 });
const threeOf = <Item>(item: fc.Arbitrary<Item>) => fc.tuple(item, item, item);

const designs = fc.record({
  /** By state and argument, the states after a write. */
  writes: threeOf(threeOf(someOf)),
  /** By state, the results that a read may have. */
  reads: threeOf(fc.uniqueArray(small, { minLength: 1, maxLength: 2 })),
  starts: someOf,
  isNondeterministic: fc.boolean(),
  usesExtraFields: fc.boolean(),
  hasObservers: fc.boolean(),
  hasKey: fc.boolean(),
  keyed: fc.constantFrom(true, false, undefined),
});
const scripts = fc.array(
  fc.record({
    f: fc.constantFrom('write', 'read'),
    key: fc.constantFrom('a', 'a', 'a', 'b'),
    number: small,
    start: fc.nat({ max: 12 }),
    length: fc.nat({ max: 6 }),
    isKnown: fc.constantFrom(true, true, true, false),
  }),
  { minLength: 1, maxLength: 7, size: 'max' },
);
type Drawn<Of> = Of extends fc.Arbitrary<infer Value> ? Value : never;
type Design = Drawn<typeof designs>;
type Scripted = Drawn<typeof scripts>[number];

const possible = (design: Design, states: number[] = []) =>
  design.isNondeterministic ? states : states.slice(0, 1);

function statesAfter(design: Design, state: number, f: string, number: number | undefined): number[] {
  if (f === 'write') return possible(design, design.writes[state]?.[number as number]);
  return number === undefined || design.reads[state]?.includes(number) ? [state] : [];
}

/** With `key`, a state also has a function, which no default could compare. */
function modelOf(design: Design): CustomModel<{ n: number }> {
  const stateOf = (n: number) => ({ n, ...(design.hasKey && { tag: () => n }) });
  const numberIn = (from: Call | Result | undefined) =>
    Object(from)[design.usesExtraFields ? 'extra' : 'value'];
  return {
    initialStates: () => possible(design, design.starts).map(stateOf),
    step: ({ n }, call, result) =>
      statesAfter(design, n, call.f, numberIn(call.f === 'write' ? call : result))
        .map(stateOf)
        .map(legal),
    ...(design.keyed !== undefined && { keyed: design.keyed }),
    ...(design.hasKey && { key: ({ n }) => n }),
    ...(design.hasObservers && { isObserver: ({ f }) => f === 'read' }),
  };
}

function historyOf({ usesExtraFields }: Design, script: readonly Scripted[]): History {
  const events = script.flatMap(({ f, key, number, start, length, isKnown }, process): NewOp[] => {
    const data = usesExtraFields ? { ext: { extra: number } } : { value: number };
    const end = { process, f, key, time: 2 * (start + length) + 1 };
    return [
      { process, f, key, time: 2 * start, type: 'invoke', ...(f === 'write' && data) },
      isKnown ? { ...end, type: 'ok', ...(f === 'read' && data) } : { ...end, type: 'info' },
    ];
  });
  return History.of(events.toSorted((a, b) => a.time - b.time));
}

function hasOrder(design: Design, state: number, left: readonly Scripted[]): boolean {
  const known = left.filter(({ isKnown }) => isKnown);
  const firstEnd = Math.min(...known.map(({ start, length }) => start + length));
  const mayComeFirst = (call: Scripted) =>
    statesAfter(design, state, call.f, call.isKnown || call.f === 'write' ? call.number : undefined).some(
      (next) => hasOrder(design, next, left.toSpliced(left.indexOf(call), 1)),
    );
  return known.length === 0 || left.some((call) => call.start <= firstEnd && mayComeFirst(call));
}

function expectedValidity(design: Design, script: readonly Scripted[]): string {
  const isValid = (calls: readonly Scripted[]) =>
    possible(design, design.starts).some((start) => hasOrder(design, start, calls));
  const byKey = [...Map.groupBy(script, ({ key }) => key).values()].every(isValid);
  const whole = isValid(script);
  if (design.keyed === undefined && byKey !== whole) return 'unknown';
  return (design.keyed ? byKey : whole) ? 'valid' : 'invalid';
}

it('every combination of features gives the verdict of a brute force', async () => {
  const seen = new Set<string>();
  const property = fc.property(designs, scripts, async (design, script) => {
    fc.pre(script.some(({ isKnown }) => isKnown));
    const [model, history] = [modelOf(design), historyOf(design, script)];
    const expected = expectedValidity(design, script);
    expect((await check(history, model, budget({}))).validity).toBe(expected);
    seen.add(expected);
    if (design.keyed === undefined) return;
    const online = new OnlineChecker(model);
    for (const op of history) online.append(op);
    expect(online.finish().validity).toBe(expected === 'valid' ? 'valid so far' : expected);
  });
  await fc.assert(property, { numRuns: sampleSize(200, 3_000) });
  expect([...seen].sort()).toEqual(['invalid', 'unknown', 'valid']);
});

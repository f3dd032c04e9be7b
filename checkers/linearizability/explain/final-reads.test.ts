// A run's final reads decide whether a write that earlier reads missed is lost.

import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { done, invoke, ok, phase, scripted } from '../../history/scripted-history.fixture.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { linearizable } from '../linearizable.ts';

const read = (process: number, value: number) => [invoke(process, 'read'), ok(process, 'read', value)];
const reads = (value: number, count: number) =>
  Array.from({ length: count }, (_, i) => read(1 + (i % 3), value)).flat();

it.each([
  [1, 1, 'lost-write'],
  [6, 2, 'stale-read'],
  [6, 1, 'lost-write'],
  [1, 2, 'stale-read'],
])('%i reads that miss the write of 2, and final reads of %i, are a %s', async (misses, final, expected) => {
  const writes = [...done(0, 'write', 1), ...done(0, 'write', 2)];
  const history = scripted(
    ...phase('main'),
    ...writes,
    ...reads(1, misses),
    ...phase('final'),
    ...reads(final, 6),
  );
  const { counterexamples: [first] = [] } = await linearizable({ model: casRegister() }).check(
    history,
    budget({}),
  );
  expect(first?.shape).toBe(expected);
});

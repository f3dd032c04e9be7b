// Users have accepted violations under the shape that they had before a run's final reads were taken into account. A loss has no
// former shape, since accepting stale reads must not accept it.

import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { done, invoke, ok, phase, scripted } from '../../history/scripted-history.fixture.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { linearizable } from '../linearizable.ts';

const read = (process: number, value: number) => [invoke(process, 'read'), ok(process, 'read', value)];
const reads = (value: number, count: number) =>
  Array.from({ length: count }, (_, i) => read(1 + (i % 3), value)).flat();

it.each([
  [1, 1, { shape: 'lost-write', formerShape: undefined }],
  [6, 2, { shape: 'stale-read', formerShape: 'lost-write' }],
  [6, 1, { shape: 'lost-write', formerShape: undefined }],
  [1, 2, { shape: 'stale-read', formerShape: undefined }],
])('%i reads that miss the write of 2, and final reads of %i, are %j', async (misses, final, expected) => {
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
  expect({ shape: first?.shape, formerShape: first?.formerShape }).toEqual(expected);
});

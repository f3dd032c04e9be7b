import { expect, it } from 'vitest';
import { done, info, invoke, ok, scripted } from '../../history/scripted-history.fixture.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { findMisses } from './oldest-read.ts';

it.each([
  ['timed out', info(1, 'cas'), [2]],
  ['succeeded', ok(1, 'cas', [2, 3]), [[2, 3]]],
])('a write may count as lost unless it was seen: a cas from its value %s', (_, completion, lost) => {
  const history = scripted(
    ...done(0, 'write', 1),
    ...done(0, 'write', 2),
    invoke(1, 'cas', [2, 3]),
    completion,
    invoke(0, 'read'),
    ok(0, 'read', 1),
  );
  const missed = findMisses(casRegister(), history.operations(), true);
  expect(missed.map(({ newer }) => newer.call.value)).toEqual(lost);
});

import { expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { done, type ScriptedOp, scripted } from '../history/scripted-history.fixture.ts';
import { checkGuarantees } from './check-guarantees.ts';
import { type Objects, objectsOf } from './objects.ts';
import { RuleDecider } from './rule-decider.ts';

const on = (key: string, ops: readonly ScriptedOp[]): ScriptedOp[] => ops.map((op) => ({ ...op, key }));

it.each([
  ['violate a guarantee', [0, 1, 2]],
  ['violate none', [3, 4]],
  ['are not given', undefined],
])('has the same verdicts if the suspected rows %s', (_, rows) => {
  const history = scripted(
    ...on('x', [...done(0, 'write', 1), ...done(1, 'read', 1), ...done(1, 'read')]),
    ...Array.from({ length: 20 }, (_, value) => on('y', done(2, 'write', value))).flat(),
  );
  const objects = objectsOf(history, 'register') as Objects;
  const decider = new RuleDecider(budget({}));
  if (rows !== undefined) decider.suspect(objects, rows);
  expect(checkGuarantees(objects, false, decider)).toMatchObject({
    sequential: { verdict: 'broken' },
    causal: { verdict: 'broken' },
    'monotonic-reads': { verdict: 'broken' },
    'read-your-writes': { verdict: 'holds' },
  });
});

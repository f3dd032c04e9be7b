import { expect, test } from 'vitest';
import { isolate, scriptedRun } from '../../record/scripted-run.fixture.ts';
import { leaderTargets } from './unknown-leader.ts';

const named = { targets: [{ name: 'partition:leader', fault: 'partition', value: 'leader' }] };
const outcomeOf = (leaderBasis: string, plan: object) =>
  leaderTargets(scriptedRun([isolate(2, 'n1', { leaderBasis })], () => true, plan));

test('a leader that the user has named must be found', () => {
  expect(outcomeOf('none', named)).toMatchObject({
    open: [{ name: 'partition:leader', status: 'not-shown', detail: expect.stringContaining('add `leads`') }],
    gaps: [],
  });
  expect(outcomeOf('traffic', named)).toEqual({ open: [], gaps: [] });
});

test('one that Faultline has chosen is only listed', () => {
  expect(outcomeOf('none', {})).toMatchObject({ open: [], gaps: [{ name: 'partition on the leader' }] });
});

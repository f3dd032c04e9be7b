import { expect, it } from 'vitest';
import type { CheckResult } from '../../../../checkers/checker.ts';
import { type Checklist, notShown } from '../../../../checkers/checklist.ts';
import type { StatusLine } from '../../../facts/status-lines.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { raftCheck } from '../../../verdict/names/signatures.ts';
import { campaignOf, validTrial } from '../campaign.fixture.ts';
import { UnreadableTrials, whyUnreadable } from './unreadable-store.ts';

const unknown: CheckResult = { validity: 'unknown', summary: 'unreadable' };
const without = (kind: string): CheckResult => ({ ...unknown, details: { unreadKinds: [{ kind }] } });
const runOf = (parts: Record<string, CheckResult>, checklist: Checklist = []) =>
  ({ result: { parts }, verdict: { checklist } }) as TestRun;
const unknownTrial = () => validTrial(1, { isUnknown: true, note: 'unreadable' });

it.each([
  ['no message was read', true, runOf({ [raftCheck]: unknown })],
  ['no append was read', true, runOf({ [raftCheck]: without('append') })],
  ['no vote was read', false, runOf({ [raftCheck]: without('vote') })],
  [
    'no write succeeded',
    false,
    runOf({ [raftCheck]: unknown }, [notShown({ kind: 'call', name: 'write' }, '')]),
  ],
  [
    'the run was stopped',
    false,
    runOf({ [raftCheck]: unknown }, [notShown({ kind: 'run', name: 'completion' }, '')]),
  ],
  ['a search ran out of time', false, runOf({ linearizable: unknown })],
])('if %s, the store is unreadable: %s', (_, expected, run) => {
  expect(whyUnreadable(run) !== undefined).toBe(expected);
});

it('a store is unreadable if its status always fails', () => {
  const run = runOf({ invariants: unknown });
  const [failure, sample] = [
    { node: 'n1', error: 'HTTP 404' },
    { node: 'n1', term: 1 },
  ] as [StatusLine, StatusLine];
  expect(whyUnreadable(run, [failure])).toBe('unreadable');
  expect(whyUnreadable(run, [failure, sample])).toBeUndefined();
});

it('a campaign gives up on an unreadable store, unless a trial has had a verdict', () => {
  const trials = new UnreadableTrials();
  trials.add(unknownTrial(), false);
  expect(trials.isHopeless).toBe(false);
  trials.add(unknownTrial(), true);
  expect(trials.isHopeless).toBe(true);
  trials.add(validTrial(2), false);
  expect(trials.isHopeless).toBe(false);
});

it('the verdict has the cause', () => {
  const { verdict } = campaignOf([unknownTrial()], { ended: 'never-valid' });
  expect(verdict.sentence).toBe('UNKNOWN: gave up after 1 trial: unreadable');
  expect(campaignOf([unknownTrial(), unknownTrial()]).verdict.sentence).toMatch(/: unreadable$/);
});

import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { type ChecklistItem, met, notShown, violated } from '../../../checkers/checklist.ts';
import { excused } from '../../../checkers/excused-event.ts';
import { recoveryGoal } from '../../../checkers/faults/liveness.ts';
import { oneRun } from '../../../checkers/item-evidence.ts';
import { campaignOf, invalidTrial, plan, validTrial } from './campaign.fixture.ts';
import { Tally } from './tally.ts';
import { type TrialLine, trialLineShape } from './trial-line.ts';

const recovered = met(recoveryGoal, 'it served', oneRun);
const undecided = (
  seed: number,
  faults: string[],
  item: ChecklistItem = notShown(recoveryGoal, 'too slow'),
) => validTrial(seed, { faults, isUnknown: true, checklist: [item], run: `runs/seed-${seed}` });

it('a fault that never reached a verdict makes a campaign and a shard unknown, until a trial shows it', () => {
  const lines = [validTrial(1), undecided(2, ['kill', 'clock'])];
  expect(campaignOf(lines).verdict.sentence).toBe(
    'UNKNOWN: no findings in 2 trials; 1 reached no verdict; no trial with clock reached a verdict (see runs/seed-2)',
  );
  expect(campaignOf(lines, { plan: { ...plan, shard: { index: 1, count: 2 } } }).verdict.conclusion).toBe(
    'unknown',
  );
  expect(campaignOf([...lines, validTrial(3, { faults: ['clock'] })]).verdict.conclusion).toBe('valid');
});

describe('a trial in which a call never worked', () => {
  const cas = { kind: 'call', name: 'cas' } as const;
  const setup = { workload: 'register', settings: ['engine=lsm', 'cache=on'], nodes: 5 };
  const failed = { ...undecided(1, ['kill'], notShown(cas, 'no cas succeeded')), ...setup };
  const passed = (changes: Partial<TrialLine>) =>
    validTrial(2, { ...setup, checklist: [met(cas, 'it succeeded', oneRun)], ...changes });

  it.each<[string, Partial<TrialLine>, string]>([
    ['setting', { settings: ['engine=btree', 'cache=on'] }, 'engine=lsm'],
    ['cluster size', { nodes: 3 }, '5 nodes'],
    ['workload', { workload: 'kv' }, 'engine=lsm'],
    ['set of calls', { checklist: [recovered] }, 'engine=lsm'],
  ])('is not made up for by one with another %s', (_, changes, named) => {
    for (const line of [failed, { ...failed, opening: ['other settings'] }]) {
      const { conclusion, sentence } = campaignOf([line, passed(changes)]).verdict;
      expect(conclusion).toBe('unknown');
      expect(sentence).toContain(`no cas succeeded, with register and ${named} (see runs/seed-1)`);
    }
  });

  it('is made up for by one that tries the same', () => {
    const { conclusion, checklist } = campaignOf([failed, passed({})]).verdict;
    expect(conclusion).toBe('valid');
    expect(checklist.filter(({ kind }) => kind === 'combination')).toEqual([]);
  });
});

it('a setting under which no trial reached a verdict is named, whatever the reason', () => {
  const lines = [
    { ...undecided(1, ['kill']), settings: ['wire=json'] },
    validTrial(2, { settings: ['wire=own'] }),
  ];
  expect(campaignOf(lines).verdict.sentence).toMatch(/^UNKNOWN: .* and wire=json reached a verdict/);
});

it('reads a trial of the opening as trials.jsonl stores it', () => {
  const stored =
    '{"seed":4000000003,"workload":"set","faults":["power"],"digest":"2d66994fca41d3d3","simulatedMs":30334,"events":28727,"isUnknown":false,"opening":["leader changes and restarts"],"atMs":9120}';
  expect(v.parse(trialLineShape, JSON.parse(stored)).opening).toEqual(['leader changes and restarts']);
});

it('keeps the run that an open item points to', () => {
  const tally = new Tally();
  tally.add(undecided(1, ['kill']));
  expect(tally.isExample(undecided(2, ['kill']))).toBe(false);
  expect(tally.isExample(undecided(2, ['clock']))).toBe(true);
  tally.add(undecided(2, ['clock']));
  expect([...tally.keptRuns()]).toEqual(['runs/seed-1', 'runs/seed-2']);
});

it('no valid trial makes up for a stall', () => {
  const stalled = undecided(1, ['kill'], notShown(recoveryGoal, 'did not recover', 'stall'));
  const { sentence } = campaignOf([stalled, validTrial(2, { checklist: [recovered] })]).verdict;
  expect(sentence).toMatch(/^UNKNOWN: .*did not recover \(see runs\/seed-1\)$/);
});

it('a trial with an accepted crash must still meet its other items', () => {
  const conclusionWith = (item: ChecklistItem) =>
    campaignOf([
      invalidTrial(1, 'crash: x', {
        violations: [{ signature: 'crash: x', sentence: 'x', accepted: 'ticket' }],
        checklist: [violated({ kind: 'check', name: 'crashes' }, 'x'), item],
      }),
    ]).verdict.conclusion;
  expect(conclusionWith(recovered)).toBe('valid');
  expect(conclusionWith(notShown(recoveryGoal, 'nothing was served'))).toBe('unknown');
});

it('a check that one trial violated is violated in the campaign', () => {
  const goal = { kind: 'check', name: 'linearizable' } as const;
  const lost = invalidTrial(2, 'lost-write', { checklist: [violated(goal, 'a write was lost')] });
  const { checklist } = campaignOf([validTrial(1, { checklist: [met(goal, '', oneRun)] }), lost]).verdict;
  expect(checklist).toContainEqual(expect.objectContaining({ ...goal, status: 'violated' }));
});

it('adds up each distinct excused event, and keeps a run of it', () => {
  const event = excused({
    level: 'detail',
    excuse: 'service-down',
    signature: 'app exited',
    sentence: 'app-1 exited',
    reason: 'why',
    count: 2,
  });
  const trial = (seed: number) => validTrial(seed, { excused: [event], run: `runs/seed-${seed}` });
  const tally = new Tally();
  expect(tally.isExample(trial(1))).toBe(true);
  tally.add(trial(1));
  expect(tally.isExample(trial(2))).toBe(false);
  tally.add(trial(2));
  expect(tally.totals({}).excused).toMatchObject([{ count: 4, trials: 2, example: { run: 'runs/seed-1' } }]);
  expect([...tally.keptRuns()]).toEqual(['runs/seed-1']);
});

it('each named target must be hit by some trial', () => {
  const goals = ['kill:app', 'kill:db'].map((name) => ({ kind: 'target', name }) as const);
  const lines = goals.map((goal, i) => validTrial(i, { checklist: [recovered, met(goal, '', oneRun)] }));
  const named = { plan: { ...plan, goals } };
  expect(campaignOf(lines, named).verdict.conclusion).toBe('valid');
  expect(campaignOf(lines.slice(0, 1), named).verdict.sentence).toMatch(
    /^UNKNOWN: .*kill:db never took effect$/,
  );
});

it('a failover that a trial waited for in vain stays open, until another trial has one', () => {
  const failover = { kind: 'situation', name: 'failover' } as const;
  const lines = [validTrial(1), undecided(2, ['kill'], notShown(failover, 'no other node took over'))];
  expect(campaignOf(lines).verdict.sentence).toMatch(/^UNKNOWN: .*no other node took over/);
  const shown = validTrial(3, { checklist: [met(failover, 'n2 took over', oneRun)] });
  expect(campaignOf([...lines, shown]).verdict.conclusion).toBe('valid');
});

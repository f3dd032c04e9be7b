import { expect, test } from 'vitest';
import { runTrial } from '../../../../harness/campaigns/fuzz/register/trial/run-trial.ts';
import { drawTrial, type Trial } from '../../../../harness/campaigns/fuzz/register/trial/trial.ts';
import { type EventFaultName, eventFaultNames } from './registry.ts';

const timeoutMs = 120_000;

/** Runs a simulation with these faults, and returns the descriptions of their actions. */
async function happenedWith(
  events: readonly EventFaultName[],
  other: Partial<Trial> = {},
): Promise<readonly string[]> {
  const { snapshotEvery: _, core: _core, ...drawn } = drawTrial(1);
  const happened: string[] = [];
  const trial = {
    ...drawn,
    nodes: 3,
    concurrency: 6,
    nemesis: [],
    timeLimitMs: events.length > 1 ? 15_000 : 4_000,
    rate: 50,
    isLate: false,
    ...other,
  };
  const { run } = await runTrial(
    { ...trial, events, eventPauseMs: 60, crash: 'power' },
    { happened: (what) => happened.push(what) },
  );
  const { problems, result } = run;
  expect(problems).toEqual([]);
  expect(result.validity).not.toBe('invalid');
  return happened;
}

/** Cuts are not described: the trace shows the links. */
const texts: Readonly<Partial<Record<EventFaultName, RegExp>>> = {
  'crash-after-vote': /^n\d loses power after sending a vote to n\d$/,
  'crash-after-answer': /^n\d loses power after sending an acknowledgement to n\d$/,
  'crash-at-disk': /^n\d loses power during a disk operation \([a-z-]+ \/data/,
  'crash-at-commit': /^n\d loses power after a commit$/,
  'crash-new-leader': /^n\d loses power after its election$/,
  'failing-sync': /^n\d loses power after failed disk syncs$/,
  'change-voters': /^the leader n\d is asked to change the voters to n\d/,
  'late-kind': /^from now on [a-z ]+ are delayed by up to \d+ ms$/,
};

const needsElections: ReadonlySet<EventFaultName> = new Set(['crash-after-vote', 'crash-new-leader']);

// Without other faults, votes are rare. For these faults, leaders have to be cut off too.
test.each(eventFaultNames)(
  '%s takes effect, and breaks no guarantee of the cluster',
  async (name) => {
    const needed: readonly EventFaultName[] = needsElections.has(name) ? [name, 'cut-leader'] : [name];
    const happened = (await happenedWith(needed)).join('\n');
    expect(happened).toMatch(new RegExp(texts[name]?.source ?? '', 'm'));
  },
  timeoutMs,
);

import { expect, it } from 'vitest';
import type { TestedRun } from './tested-runs.ts';
import { trendsOf } from './trend.ts';

interface Given {
  readonly day: number;
  readonly commit?: string;
  readonly committed?: number;
  readonly conclusion?: TestedRun['conclusion'];
  readonly p50?: number;
  readonly rate?: number;
}

const dayText = (day: number): string => `2030-01-${String(day).padStart(2, '0')}T00:00:00.000Z`;

function run({ day, commit, committed, conclusion = 'valid', p50, rate = 100 }: Given): TestedRun {
  return {
    path: '',
    id: `register/${day}`,
    startedAt: dayText(day),
    conclusion,
    reason: conclusion === 'violation' ? 'lost write on key k1: n1 read 1' : '',
    sentence:
      conclusion === 'violation' ? 'INVALID: lost write on key k1: n1 read 1 (9 operations recorded)' : '',
    workload: 'register',
    system: 'mine',
    environment: 'local',
    faults: ['kill'],
    plan: { nodes: ['n1'], concurrency: 2, rate, faults: [{ name: 'kill' }], command: '' },
    versions: {
      ...(commit !== undefined && { commit }),
      ...(committed !== undefined && {
        'commit date': dayText(committed),
        'commit subject': `work of ${committed}`,
      }),
    },
    availability: {},
    latencyMs: p50 === undefined ? undefined : { p50, p99: 50 },
  };
}

/** The versions of the only trend, each with its changes. */
function changes(...runs: readonly Given[]): unknown[] {
  const [trend, ...others] = trendsOf(runs.map(run).toReversed());
  expect(others).toEqual([]);
  return (trend?.versions ?? []).map(({ name, changes: all }) => [name, ...all.map(({ text }) => text)]);
}

it('names the version that brought a violation, and the one that ended it', () => {
  expect(
    changes(
      { day: 1, commit: 'aaa' },
      { day: 2, commit: 'bbb', conclusion: 'unknown' },
      { day: 3, commit: 'ccc' },
      { day: 4, commit: 'ccc', conclusion: 'violation' },
      { day: 5, commit: 'ddd', conclusion: 'violation' },
      { day: 6, commit: 'eee' },
    ),
  ).toEqual([
    ['aaa'],
    ['bbb'],
    ['ccc', 'invalid in 1 of 2 runs: lost write on key k1'],
    ['ddd'],
    ['eee', 'no longer invalid in 1 run'],
  ]);
});

it('marks measurements that another run of the version before would not have had', () => {
  const baseline = [1, 2, 3].map((day) => ({ day, commit: 'aaa', p50: 4 + day / 10 }));
  const later = [
    { day: 4, commit: 'bbb', p50: 4.6 },
    { day: 5, commit: 'ccc', p50: 24 },
    { day: 6, commit: 'ddd', p50: 4 },
  ];
  expect(changes(...baseline, ...later)).toEqual([
    ['aaa'],
    ['bbb'],
    ['ccc', 'median latency: 24 ms, before 4.2 ms'],
    ['ddd', 'median latency: 4 ms, before 24 ms'],
  ]);
});

it('has versions in the order of their commits, whenever they were tested, and those without a commit', () => {
  const [trend] = trendsOf([
    run({ day: 9, commit: 'old', committed: 2 }),
    run({ day: 8, commit: 'new with uncommitted changes', committed: 7 }),
    run({ day: 5 }),
  ]);
  expect(trend?.versions.map(({ name, subject }) => [name, subject])).toEqual([
    ['old', 'work of 2'],
    ['Faultline ', ''],
    ['new + changes', 'work of 7'],
  ]);
});

it('does not mix runs with other settings', () => {
  expect(trendsOf([run({ day: 2, rate: 500 }), run({ day: 1 })])).toHaveLength(2);
});

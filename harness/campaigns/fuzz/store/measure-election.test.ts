import { expect, it } from 'vitest';
import { HistoryBuilder } from '../../../../checkers/history/history.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { LeaderLine } from '../../../facts/leader-claims.ts';
import { planTest } from '../../../plan/plan-test.ts';
import { measureElectionMs } from './measure-election.ts';

const plan = planTest({ workload: 'register', nodes: 3, nemesis: ['partition'] }).summary;
const grudge = { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] };
const absenceMs = 30_000;

/** n1 is cut off once for each failover, and keeps acknowledging writes. n2 does so once that failover is over. */
function electionOf(
  failoversMs: readonly number[],
  { gapMs = 100, evidence = {}, leaders = [] as LeaderLine[] } = {},
) {
  const history = new HistoryBuilder();
  for (const [round, failoverMs] of failoversMs.entries()) {
    const at = (ms: number) => (round * absenceMs + ms) * nanosPerMs;
    const fault = (ms: number, f: string) => {
      const call = { time: at(ms), process: 'nemesis', f } as const;
      history.append({ ...call, type: 'invoke', value: 'leader' });
      history.append({
        ...call,
        type: 'info',
        value: { status: 'applied', evidence: { grudge, ...evidence } },
      });
    };
    fault(0, 'start-partition');
    for (let ms = gapMs; ms < absenceMs; ms += gapMs)
      for (const [process, node] of ['n1', 'n2'].entries()) {
        const call = { time: at(ms), process, node, f: 'write', key: 'k', value: ms };
        history.append({ ...call, type: 'invoke' });
        history.append({ ...call, type: node === 'n1' || ms >= failoverMs ? 'ok' : 'fail' });
      }
    fault(absenceMs, 'stop-partition');
  }
  return measureElectionMs({ history: history.build(), plan, leaders });
}

it.each<[string, number[], number | undefined]>([
  ['takes the median', [1_450, 1_050, 1_250], 1_250],
  ['ignores one slow failover', [20_050, 1_050, 1_250], 1_250],
  ['ignores one slow failover of two', [20_050, 1_050], 1_050],
  ['ignores one fault that missed the leader', [0, 1_050, 1_250], 1_050],
  ['leaves out failovers that outlasted their fault', [9_050, Infinity, Infinity], 9_050],
  ['measures nothing without a failover', [Infinity, Infinity], undefined],
])('%s', (_, failoversMs, expected) => {
  expect(electionOf(failoversMs)).toBe(expected);
});

it.each([{ leaderBasis: 'none' }, { unused: 'no node uses these links' }])(
  'leaves out faults with %j',
  (evidence) => expect(electionOf([0, 0, 0], { evidence })).toBeUndefined(),
);

it("goes by the successor's own claim if clients notice it later", () => {
  const withClaim = (claim: Partial<LeaderLine>) =>
    electionOf([300], { gapMs: 2_000, leaders: [{ time: 550 * nanosPerMs, wallMs: 0, term: 2, ...claim }] });
  expect(withClaim({ node: 'n2' })).toBe(300);
  expect(withClaim({ node: 'n1' })).toBe(1_000);
  expect(withClaim({ node: 'n2', isInferred: true })).toBe(1_000);
});

// The history and the verdict of a run with a drawn follower.

import { type Conclusion, conclusionOf } from '../../../checkers/checklist.ts';
import { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { isOnChecklist } from '../../../checkers/items.ts';
import { nanosPerSecond } from '../../core/time/clock.ts';
import type { JudgedPlan, RecordedFacts } from '../../facts/recorded-facts.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { judgeRecovery } from '../../verdict/checks/recovery/judge-failures.ts';
import { unseenFollowers } from '../../verdict/checks/recovery/unseen-followers.ts';
import { type JudgedRun, judgedRun } from '../../verdict/record/judged-run.ts';
import { faultAt, finalAt, healAt } from './followers.ts';

export interface Ending {
  readonly conclusion: Conclusion;
  /** When the wait ended, in seconds. */
  readonly endedAt: number;
}

type Event = Omit<Op, 'index'>;

const nodes = ['n1', 'n2'];
const plan: JudgedPlan = {
  nodes,
  faults: faultBands(['partition']),
  environment: 'sim',
  workload: 'set',
  lapCalls: [],
};

function nemesis(seconds: number, f: string, value: Op['value']): readonly Event[] {
  const call = { process: 'nemesis', f, value, time: seconds * nanosPerSecond } as const;
  return (['invoke', 'info'] as const).map((type) => ({ ...call, type }) as Event);
}

export const startOfFinalPhase = nemesis(finalAt, 'phase', 'final');

export const faults = [
  ...nemesis(faultAt, 'phase', 'main'),
  ...nemesis(faultAt, 'start-partition', { status: 'applied', evidence: {} }),
  ...nemesis(healAt, 'await-leader', null),
];

/** Both nodes are up at the end. */
export function runOf(events: readonly Event[], facts: Partial<RecordedFacts> = {}): JudgedRun {
  const nodeReturns = nodes.map(
    (node) => ({ node, role: 'node', state: 'back', detail: 'it runs' }) as const,
  );
  return judgedRun(plan, History.of(events), { exits: [], nodeReturns, ...facts }, false);
}

export function conclude(run: JudgedRun): Conclusion {
  return conclusionOf([
    ...(judgeRecovery(run).nodes?.items.filter(isOnChecklist) ?? []),
    ...unseenFollowers(run),
  ]);
}

// A run of three nodes with scripted faults, in which a client writes to each node every second.

import { HistoryBuilder } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { type JudgedRun, judgedRun } from './judged-run.ts';

export const nodes = ['n1', 'n2', 'n3'];
const lengthSeconds = 31;

/** A fault call that was applied, or skipped for the reason. */
export type Step = readonly [seconds: number, f: string, evidence: object, reason?: string];

export function kill(seconds: number, ...targets: string[]): Step {
  const seen = targets.map((node) => [node, { status: 'applied', was: 'running', now: 'dead' }]);
  return [seconds, 'kill', { targets, nodes: Object.fromEntries(seen) }];
}

export function partition(seconds: number, grudge: Record<string, string[]>, more: object = {}): Step {
  return [seconds, 'start-partition', { grudge, replaces: true, ...more }];
}

export function isolate(seconds: number, node: string, more: object = {}): Step {
  const others = nodes.filter((other) => other !== node);
  return partition(
    seconds,
    { [node]: others, ...Object.fromEntries(others.map((other) => [other, [node]])) },
    more,
  );
}

/** No write is made if `acknowledges` returns undefined. */
export function scriptedRun(
  steps: readonly Step[],
  acknowledges: (node: string, seconds: number) => boolean | undefined,
  plan: Partial<JudgedPlan>,
): JudgedRun {
  const history = new HistoryBuilder();
  for (let second = 0; second < lengthSeconds; second++) {
    for (const [process, node] of nodes.entries()) {
      const isAcknowledged = acknowledges(node, second);
      if (isAcknowledged === undefined) continue;
      const write = { time: second * 1e9, process, node, f: 'write', value: 1 };
      history.append({ ...write, type: 'invoke' });
      history.append(
        isAcknowledged ? { ...write, type: 'ok' } : { ...write, type: 'fail', error: { code: 'refused' } },
      );
    }
    for (const [at, f, evidence, reason] of steps.filter(([at]) => Math.floor(at) === second)) {
      const call = { time: at * 1e9, process: 'nemesis', f } as const;
      history.append({ ...call, type: 'invoke' });
      history.append({
        ...call,
        type: 'info',
        value: {
          ...(reason === undefined ? { status: 'applied' } : { status: 'skipped', reason }),
          evidence: evidence as Json,
        },
      });
    }
  }
  const faults = faultBands(['partition', 'kill', 'clock', 'corrupt', 'slow-cpu', 'membership']);
  const whole = { nodes, faults, environment: 'sim', progressCalls: ['write'], ...plan };
  return judgedRun(whole, history.build(), { exits: [] }, false);
}

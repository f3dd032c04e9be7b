// Checked runs of three nodes, from a few steps that are one second apart.

import { withMissingData } from '../../checkers/consistency/missing-data.ts';
import { budget } from '../../checkers/checker.ts';
import { withConsistency } from '../../checkers/consistency/with-consistency.ts';
import { History, type NewOp } from '../../checkers/history/history.ts';
import type { Json } from '../../checkers/json.ts';
import { builtInChecker } from '../../checkers/registry.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { faultBands } from '../../harness/nemesis/registry.ts';
import { ms, second } from './synthetic-ops.ts';
import { runOf } from './synthetic-run.ts';

/** An operation such as `n1 write x 1`, `final` for the start of that phase, or a call of the nemesis. */
export type Step = string | { readonly f: string; readonly evidence?: Json; readonly status?: string; readonly reason?: string };

export function onNode(f: string, node: string, seen: Record<string, Json>, more: Record<string, Json> = {}): Step {
  return { f, evidence: { targets: [node], nodes: { [node]: { status: 'applied', ...seen } }, ...more } };
}

export const kill = (node: string): Step => onNode('kill', node, { was: 'running', now: 'dead' });
export const start = (node: string): Step => onNode('start', node, { was: 'dead', now: 'running' });

function opsOf(step: Step, i: number): NewOp[] {
  const [time, end] = [i * second, i * second + ms];
  if (step === 'final') return [{ type: 'info', process: 'nemesis', f: 'phase', value: step, time }];
  if (typeof step !== 'string') {
    const { f, ...outcome } = step;
    return [
      { type: 'invoke', process: 'nemesis', f, time },
      { type: 'info', process: 'nemesis', f, time: end, value: { status: 'applied', ...outcome } },
    ];
  }
  const [node = '', f = '', key = '', text] = step.split(' ');
  const [call, value] = [{ process: i, node, f, key }, text === undefined ? {} : { value: JSON.parse(text) as Json }];
  return [
    { ...call, type: 'invoke', time, ...(f !== 'read' && value) },
    { ...call, type: 'ok', time: end, ...value },
  ];
}

export async function scriptedRun(steps: readonly Step[], model = 'cas-register'): Promise<TestRun> {
  const history = History.of(steps.flatMap(opsOf));
  const custom = { name: 'flood', from: ['start-flood'], to: ['stop-flood'], colour: '#336699' };
  const faults = [...faultBands(['partition', 'kill', 'clock', 'pause', 'storm']), custom];
  const found = await builtInChecker({ checker: 'linearizable', model }, { threads: 0 })?.check(history, budget({}));
  if (found === undefined) throw new Error(`no checker for ${model}`);
  const part = withMissingData('linearizable', found, history);
  const result = await withConsistency({ ...part, parts: { linearizable: part } }, history, { model, faults }, budget({}));
  return runOf(history, { conclusion: 'violation', result, plan: { nodes: ['n1', 'n2', 'n3'], faults, concurrency: 2 } });
}

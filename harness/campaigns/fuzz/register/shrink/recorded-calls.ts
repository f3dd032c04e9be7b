// Converts the history of a run to a scenario that repeats it. The random choices of faults (targets, amounts) become
// explicit arguments, so that a call keeps its meaning when earlier calls are removed.

import { parseFaultRecord } from '../../../../../checkers/faults/fault-record.ts';
import type { History } from '../../../../../checkers/history/history.ts';
import type { Json } from '../../../../../checkers/json.ts';
import { nanosPerMs } from '../../../../core/time/clock.ts';
import { appliedAmounts } from '../../../../nemesis/clock/clock-amounts.ts';
import type { ExplicitCall, ExplicitTrial } from '../trial/explicit-trial.ts';

/** Nemesis calls without effect on the cluster. */
const idle = new Set(['phase', 'await-leader', 'await-recovery', 'settle-leader', 'settle-snapshots']);

export interface RecordingOptions {
  readonly concurrency: number;
  /** Keeps `await-leader` calls: a liveness finding can depend on their completion. */
  readonly keepsWaits?: boolean;
  /** Limits client operations to these, by index of the invocation. */
  readonly only?: ReadonlySet<number> | undefined;
}

/** In invocation order. Fault steps without effect are omitted. */
export function recordedCalls(history: History, options: RecordingOptions): ExplicitTrial['calls'] {
  const calls: ExplicitCall[] = [];
  for (let index = 0; index < history.length; index++) {
    if (history.type(index) !== 'invoke') continue;
    const { time, process, f, key, value } = history.op(index);
    const atMs = Math.round(time / 1_000) / (nanosPerMs / 1_000);
    if (process === 'nemesis') {
      const partner = history.partner(index);
      const outcome = partner < 0 ? undefined : history.value(partner);
      calls.push(...explicitSteps(f, value, outcome, options).map((step) => ({ atMs, ...step })));
    } else if (options.only?.has(index) ?? true) {
      const thread = process % options.concurrency;
      calls.push({
        atMs,
        thread,
        f,
        ...(key !== undefined && { key }),
        ...(value !== undefined && { value }),
      });
    }
  }
  return calls;
}

type Step = Omit<ExplicitCall, 'atMs'>;

function explicitSteps(
  f: string,
  asked: Json | undefined,
  outcome: Json | undefined,
  { keepsWaits = false }: RecordingOptions,
): readonly Step[] {
  const step = (value: Json | undefined): Step => ({
    thread: 'nemesis',
    f,
    ...(value !== undefined && { value }),
  });
  if (idle.has(f)) return keepsWaits && f === 'await-leader' ? [step(asked)] : [];
  const { status, evidence = {} } = parseFaultRecord(outcome) ?? {};
  const { grudge, targets, nodes } = evidence;
  if (grudge !== undefined) return status === 'skipped' ? [] : [step(grudge)];
  if (targets === undefined) return status === 'skipped' ? [] : [step(asked)];
  // A fault that started but did not complete also has targets, and may have had an effect.
  if (targets.length === 0 || (status === 'skipped' && nodes !== undefined)) return [];
  const amounts = appliedAmounts(evidence);
  return amounts.length === 0 ? [step(targets)] : amounts.map(step);
}

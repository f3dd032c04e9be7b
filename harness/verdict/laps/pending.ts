// What the healed system still owes after a closing lap. The controller waits on it, and the check reports it.

import { actions } from '../../../checkers/actions/steps.ts';
import { clientNodes } from '../../core/roles.ts';
import { serviceKey } from '../../facts/tally.ts';
import { isAnswer } from '../record/call-errors.ts';
import { type Ended, serviceOf, writesAmong } from '../record/ended-calls.ts';
import type { JudgedRun } from '../record/judged-run.ts';
import type { Lap } from '../record/timeline.ts';
import { laterHalf, shortfallOf } from './compare-laps.ts';
import { isDeclined, type Loss, lossesOf } from './lost-services.ts';
import { baselineOf, countedCallsOf, healedCalls, type ReadCall } from './read-laps.ts';
import { type Slowdown, slowdownsOf } from './slowdowns.ts';

type Run = Pick<JudgedRun, 'plan' | 'timeline'>;

/** A kind of call that has not come in this many times its usual interval is one that the workload no longer makes. */
const maxIntervals = 8;

export interface Pending {
  /** The services that are silent, or have a new or more frequent error. */
  readonly lost: readonly Loss[];
  readonly slowdowns: readonly Slowdown[];
}

/** The last write, if none in the lap succeeded. A lap without a write is judged by the last one before it. */
export function stalledWrite(lap: Lap, { plan, timeline }: Run): Ended | undefined {
  if (lap.isLate || timeline.lastWriteAt(lap.from) === -Infinity) return undefined;
  const writes = writesAmong(healedCalls(lap, plan, timeline), plan);
  const last = writes.at(-1);
  const hasSuccess = writes.some((op) => op.type === 'ok' && (op === last || op.index >= lap.from));
  return last === undefined || hasSuccess || isDeclined(last, plan) ? undefined : last;
}

/** Whether the later half of the laps up to this one does as well as the warm-up. */
export function hasRecovered(lap: Lap, run: Run): boolean {
  const [from = lap.from] = laterHalf(run.timeline.lapStarts(lap));
  const { lost, slowdowns } = pendingSince(from, lap, run);
  return lost.length + slowdowns.length === 0;
}

/** What stands against the system if the laps end with this one. */
export function pendingAtEnd(lap: Lap, run: Run): Pending {
  if (hasRecovered(lap, run)) return { lost: [], slowdowns: [] };
  return pendingSince(run.timeline.sampleStart(lap), lap, run);
}

/** Compares the calls from this index to the end of the lap with the warm-up. */
export function pendingSince(from: number, lap: Lap, run: Run): Pending {
  const { plan, timeline } = run;
  const { warmUp, recent } = comparedCalls(from, lap, run);
  const { silent, rises } = shortfallOf(recent, {
    warmUp,
    roles: plan.roles?.map((role) => role.clientNodes) ?? [clientNodes(plan)],
    knownErrors: lap.knownErrors ?? [],
    isDisturbed: timeline.isDisturbed,
  });
  // A property may read all the data, which grows.
  const properties = plan.checker?.checker === actions ? plan.reads : [];
  const timed = recent.filter(({ op }) => op.index >= from && !properties?.includes(op.f));
  return {
    // Each exit causes errors, so shares cannot be compared while they recur.
    lost: lossesOf({ silent, rises: lap.keepsCrashing ? [] : rises }, recent, lap, plan),
    slowdowns: slowdownsOf(warmUp, timed, plan.costLimits?.medianMs),
  };
}

/** A service that has got no call since `from` is represented by its last one. */
export function comparedCalls(
  from: number,
  lap: Lap,
  { plan, timeline }: Run,
): Record<'warmUp' | 'recent', readonly ReadCall[]> {
  const ops = [...baselineOf(timeline, plan), ...healedCalls(lap, plan, timeline)];
  const calls = countedCallsOf(ops, plan, timeline, lap.knownErrors);
  const { baselineEnd } = timeline;
  const healed = calls.filter(({ node, op }) => op.index >= baselineEnd && !lap.gone.includes(node));
  const lastCalls = new Map(healed.map((each) => [serviceKey(each), each]));
  return {
    warmUp: calls.filter(({ op }) => op.index < baselineEnd),
    recent: healed.filter((each) => each.op.index >= from || lastCalls.get(serviceKey(each)) === each),
  };
}

/** Whether a node may yet get a kind of call that it served before, and has not got since the heal. */
export function awaitsCalls(lap: Lap, { plan, timeline }: Run): boolean {
  const before = baselineOf(timeline, plan);
  const healed = healedCalls(lap, plan, timeline);
  const made = new Set(healed.map(serviceOf));
  const served = before.filter(
    (op) => isAnswer(op) && !lap.gone.includes(op.node) && plan.lapCalls?.includes(op.f),
  );
  for (const [service, own] of Map.groupBy(served, serviceOf)) {
    const usualInterval = before.length / own.length;
    if (!made.has(service) && healed.length < maxIntervals * usualInterval) return true;
  }
  return false;
}

// What the healed system still owes after a closing lap. The controller waits on it, and the check reports it.

import { actions } from '../../../checkers/actions/steps.ts';
import { clientNodes } from '../../core/roles.ts';
import { isAnswer, isDeclined } from '../record/call-errors.ts';
import { type Ended, serviceOf, writesAmong } from '../record/ended-calls.ts';
import type { JudgedRun } from '../record/judged-run.ts';
import type { Lap } from '../record/timeline.ts';
import { frequentErrors, frequentRefusals, isProven, type Loss } from './losses.ts';
import { baselineOf, type CountedCall, countCalls, healedCalls } from './read-laps.ts';
import { silentServices } from './silences.ts';
import { type Slowdown, slowdownsOf } from './slowdowns.ts';
import { measureUsualCalls } from './usual-calls.ts';

/** A kind of call that has not come in this many times its usual interval is one that the workload no longer makes. */
const maxIntervals = 8;

export interface Pending {
  readonly lost: readonly Loss[];
  readonly slowdowns: readonly Slowdown[];
}

/** The last write, if none in the lap succeeded. A lap without a write is judged by the last one before it. */
export function stalledWrite(lap: Lap, { plan, timeline }: JudgedRun): Ended | undefined {
  if (lap.isLate || timeline.lastWriteAt(lap.from) === -Infinity) return undefined;
  const writes = writesAmong(healedCalls(lap, plan, timeline), plan);
  const last = writes.at(-1);
  const hasSuccess = writes.some((op) => op.type === 'ok' && (op === last || op.index >= lap.from));
  return last === undefined || hasSuccess || isDeclined(last, plan) ? undefined : last;
}

export function laterHalf<Item>(items: readonly Item[]): readonly Item[] {
  return items.slice(Math.floor(items.length / 2));
}

/** One lap may miss a broken worker by luck, so each bad lap takes another good one. */
export function hasRecovered(lap: Lap, run: JudgedRun): boolean {
  const [from = lap.from] = laterHalf(run.timeline.lapStarts(lap));
  const { lost, slowdowns } = pendingSince(from, lap, run);
  return lost.length + slowdowns.length === 0;
}

/** What stands against the system if the laps end with this one. */
export function pendingAtEnd(lap: Lap, run: JudgedRun): Pending {
  if (hasRecovered(lap, run)) return { lost: [], slowdowns: [] };
  const { lost, slowdowns } = pendingSince(run.timeline.sampleStart(lap), lap, run);
  return { lost: lost.filter(isProven), slowdowns };
}

/** What is wrong with the calls from this index to the end of the lap. */
export function pendingSince(from: number, lap: Lap, run: JudgedRun): Pending {
  const { plan, timeline } = run;
  const warmUp = countCalls(baselineOf(timeline, plan), run);
  const recent = recentCalls(from, lap, run);
  const usual = measureUsualCalls(warmUp, recent);
  const silent = (plan.roles?.map((role) => role.clientNodes) ?? [clientNodes(plan)]).flatMap((nodes) => {
    const isOfRole = ({ node }: Ended): boolean => nodes.includes(node);
    return silentServices(recent.filter(isOfRole), warmUp.filter(isOfRole));
  });
  const others = recent.filter(
    (call) => !silent.some(({ example }) => serviceOf(example) === serviceOf(call)),
  );
  // A property may read all the data, which grows.
  const properties = plan.checker?.checker === actions ? plan.reads : [];
  const timed = recent.filter(({ index, f }) => index >= from && !properties?.includes(f));
  return {
    lost: [...silent, ...frequentErrors(others, run), ...frequentRefusals(recent, usual, run)],
    slowdowns: slowdownsOf(timed, usual, plan.costLimits?.medianMs),
  };
}

/** A service that has got no call since `from` is represented by its last one. */
export function recentCalls(from: number, lap: Lap, run: JudgedRun): readonly CountedCall[] {
  const calls = countCalls(healedCalls(lap, run.plan, run.timeline), run);
  const healed = calls.filter(({ node }) => !lap.gone.includes(node));
  const lastCalls = new Map(healed.map((call) => [serviceOf(call), call]));
  return healed.filter((call) => call.index >= from || lastCalls.get(serviceOf(call)) === call);
}

/** Whether a node may yet get a kind of call that it served before, and has not got since the heal. */
export function awaitsCalls(lap: Lap, { plan, timeline }: JudgedRun): boolean {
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

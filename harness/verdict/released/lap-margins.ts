// Versions 0.6.0 and 0.7.0 compared laps by fixed margins, and took no sample after the recovery timeout. Their runs keep their verdicts.

import type { LostService } from '../../../checkers/faults/liveness.ts';
import { groupBy } from '../../core/group-by.ts';
import { clientNodes } from '../../core/roles.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';
import { servingNodes } from '../../facts/tally.ts';
import { errorOf, isAnswer, isTimeout } from '../laps/call-errors.ts';
import { type Ended, kindOfCall, serviceOf } from '../laps/ended-calls.ts';
import { lostService, silentService } from '../laps/lost-services.ts';
import { baselineOf, healedCalls } from '../laps/read-laps.ts';
import type { Lap, Timeline } from '../timeline.ts';
import { errorsAmong, UsualErrors } from './usual-errors.ts';

interface Comparison {
  readonly lap: Lap;
  readonly plan: JudgedPlan;
  /** The calls with which the lap is compared. */
  readonly before: readonly Ended[];
  readonly usual: UsualErrors;
}

/** The last lap came with those in the last quarter of the wait. */
export function lostByMargins(lap: Lap, plan: JudgedPlan, timeline: Timeline): readonly LostService[] {
  const { history } = timeline;
  const since = history.time(lap.from) - ((lap.timeoutMs ?? 0) / 4) * nanosPerMs;
  const from = timeline.lapStarts(lap).find((index) => history.time(index) >= since) ?? lap.from;
  const before = baselineOf(timeline, plan);
  const healed = healedCalls(lap, plan, timeline);
  const calls = healed.filter(({ index }) => index >= from);
  const judged = judgedCalls(calls, healed, plan).filter(
    ({ node, f }) => !lap.gone.includes(node) && plan.lapCalls?.includes(f),
  );
  return lostServices(judged, { lap, plan, before, usual: new UsualErrors(before, healed) });
}

function judgedCalls(calls: readonly Ended[], healed: readonly Ended[], plan: JudgedPlan): readonly Ended[] {
  const judged: Ended[] = [];
  // A client's first calls may meet a stale connection, or an election.
  for (const own of groupBy(calls, ({ process }) => Number(process) % (plan.concurrency ?? 1)).values())
    judged.push(...own.slice(Math.max(0, own.findIndex(isAnswer))));
  // A kind of call that the lap happened to leave out is judged by its last outcome.
  const made = new Set(judged.map(serviceOf));
  for (const [service, own] of groupBy(healed, serviceOf))
    if (!made.has(service)) judged.push(...own.slice(-1));
  return judged;
}

function lostServices(judged: readonly Ended[], comparison: Comparison): readonly LostService[] {
  const { plan, before } = comparison;
  const lost: LostService[] = [];
  for (const nodes of plan.roles?.map((role) => role.clientNodes) ?? [clientNodes(plan)]) {
    const isInRole = ({ node }: Ended): boolean => nodes.includes(node);
    const ofRole = judged.filter(isInRole);
    const nodeCount = new Set(ofRole.map(({ node }) => node)).size;
    const beforeByKind = groupBy(before.filter(isInRole), kindOfCall);
    for (const [kind, calls] of groupBy(ofRole, kindOfCall)) {
      const serving = servingNodes(
        (beforeByKind.get(kind) ?? []).map((op) => ({
          node: op.node,
          error: isAnswer(op) ? undefined : errorOf(op),
        })),
      );
      const byNode = [...groupBy(calls, ({ node }) => node).values()];
      const failures = byNode.map((own) => failuresOfNode(own, comparison));
      lost.push(...blamedFailures(failures, serving, Math.max(0, nodeCount - serving.length)));
    }
  }
  return lost;
}

/** `spare` nodes did not serve before, so as many may fall short now. */
function blamedFailures(
  failuresByNode: readonly (readonly LostService[])[],
  serving: readonly string[],
  spare: number,
): readonly LostService[] {
  if (failuresByNode.filter((own) => own.length > 0).length <= spare) return [];
  const failures = failuresByNode.flat();
  const isTooManyDown = failures.filter(({ partial }) => partial === undefined).length > spare;
  // A leader that another has replaced is not to blame for its successor.
  return failures.filter(
    ({ node, partial }) => partial !== undefined || (isTooManyDown && serving.includes(node)),
  );
}

/** For one kind of call on one node: its unusual errors, or a single failure if it answered nothing. */
function failuresOfNode(own: readonly Ended[], comparison: Comparison): readonly LostService[] {
  const { lap, plan } = comparison;
  const unusual = unusualErrors(own, comparison);
  if (unusual.length === 0) return [];
  if (own.some(isAnswer)) return lap.keepsCrashing ? [] : unusual;
  return [silentService(own.at(-1) as Ended, lap, plan)];
}

function unusualErrors(own: readonly Ended[], { lap, usual }: Comparison): readonly LostService[] {
  const failed = errorsAmong(own);
  const timedOut = failed.some(isTimeout) && { hasTimedOut: true as const };
  const unusual: LostService[] = [];
  for (const [kind, errors] of groupBy(failed, (op) => usual.kindOf(op))) {
    const last = errors.at(-1) as Ended;
    if (usual.allows(last, errors.length, own.length)) continue;
    const partial = { failures: errors.length, calls: own.length, kind, ...timedOut };
    unusual.push({ ...lostService(last, lap), partial });
  }
  return unusual;
}

// The rule for a closing lap. Some write must succeed. A node falls short on a kind of call if it gets an error that is new, or far more
// frequent than in the warm-up, and as many nodes of each role as served then must not fall short. Counting nodes lets a new leader or a
// standby take over.

import { actions } from '../../../checkers/actions/steps.ts';
import type { LostService } from '../../../checkers/faults/liveness.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { groupBy } from '../../core/group-by.ts';
import { clientNodes } from '../../core/roles.ts';
import type { JudgedPlan } from '../verdict/recorded-facts.ts';
import type { Lap, Timeline } from '../verdict/timeline.ts';
import { errorKind, errorOf, isAnswer, isRefusal, isTimeout } from './call-errors.ts';
import { callsBetween, type Ended, kindOfCall, serviceOf, writesAmong } from './ended-calls.ts';
import { type Slowdown, slowdownsOf } from './slowdowns.ts';
import { errorsAmong, UsualErrors } from './usual-errors.ts';

/** A kind of call that has not come in this many times its usual interval is one that the workload no longer makes. */
const maxIntervals = 8;

export interface Shortfall {
  /** The last write, if none in the lap succeeded. */
  readonly stall?: Ended;
  readonly lost: readonly LostService[];
  /** A node has not yet got a kind of call that it served before. */
  readonly isIncomplete?: boolean;
  readonly slowdowns?: readonly Slowdown[];
}

interface Comparison {
  readonly lap: Lap;
  readonly plan: JudgedPlan;
  /** The calls with which the lap is compared. */
  readonly before: readonly Ended[];
  readonly usual: UsualErrors;
}

export function shortfallOf(lap: Lap, plan: JudgedPlan, timeline: Timeline): Shortfall {
  const healedFrom = lap.isLate ? timeline.indexOf('recheck') : timeline.healIndex;
  const healed = callsBetween(timeline.history, plan, healedFrom, lap.to);
  const calls = healed.filter(({ index }) => index >= lap.from);

  const stall = lastWriteIfNoneSucceeded(calls, healed, plan);
  const hasWrittenBefore = timeline.lastWriteAt(lap.from) > -Infinity;
  if (stall && hasWrittenBefore && !lap.isLate && !isDeclined(stall, plan)) return { stall, lost: [] };

  const before = baselineOf(timeline, plan);
  const comparison = { lap, plan, before, usual: new UsualErrors(before, healed) };
  const judged = judgedCalls(calls, healed, plan).filter((op) => isCompared(op, comparison));
  // A property may read all the data, which grows.
  const properties = plan.checker?.checker === actions ? plan.reads : [];
  const timed = calls.filter((op) => isCompared(op, comparison) && !properties?.includes(op.f));
  return {
    lost: lostServices(judged, comparison),
    isIncomplete: awaitsCalls(healed, comparison),
    slowdowns: slowdownsOf(before, timed),
  };
}

/** A lap without a write is judged by the last one before it. */
function lastWriteIfNoneSucceeded(
  calls: readonly Ended[],
  healed: readonly Ended[],
  plan: JudgedPlan,
): Ended | undefined {
  const last = writesAmong(healed, plan).at(-1);
  const hasSuccess = last?.type === 'ok' || writesAmong(calls, plan).some(({ type }) => type === 'ok');
  return hasSuccess ? undefined : last;
}

/** An application may refuse an action by its own rules, as when stock has run out. A store has no such reason to refuse a write. */
function isDeclined(op: Op, plan: JudgedPlan): boolean {
  return plan.checker?.checker === 'actions' && isRefusal(op);
}

function isCompared({ node, f }: Ended, { lap, plan }: Comparison): boolean {
  return !lap.gone.includes(node) && plan.lapCalls?.includes(f) === true;
}

/** An exit disturbs a system as a fault does, so errors after one are not usual. */
function baselineOf(timeline: Timeline, plan: JudgedPlan): readonly Ended[] {
  const calls = callsBetween(timeline.history, plan, 0, timeline.baselineEnd);
  return calls.filter((op) => isAnswer(op) || op.time < timeline.firstExitAt);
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

/** Whether a node may yet get a kind of call that it served before, and has not got since the heal. */
function awaitsCalls(healed: readonly Ended[], comparison: Comparison): boolean {
  const { before } = comparison;
  const made = new Set(healed.map(serviceOf));
  const served = before.filter((op) => isCompared(op, comparison) && isAnswer(op));
  for (const [service, own] of groupBy(served, serviceOf)) {
    const usualInterval = before.length / own.length;
    if (!made.has(service) && healed.length < maxIntervals * usualInterval) return true;
  }
  return false;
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
      const serving = servingNodes(beforeByKind.get(kind) ?? []);
      const byNode = [...groupBy(calls, ({ node }) => node).values()];
      const failures = byNode.map((own) => failuresOfNode(own, comparison));
      lost.push(...blamedFailures(failures, serving, Math.max(0, nodeCount - serving.length)));
    }
  }
  return lost;
}

/** The nodes that served these calls side by side, which a leader and its successor did not. */
function servingNodes(calls: readonly Ended[]): readonly string[] {
  const byNode = groupBy(calls, ({ node }) => node);
  let takeover = 0;
  for (const own of byNode.values()) {
    const firstAnswer = own.find(isAnswer);
    if (firstAnswer !== undefined && firstAnswer !== own[0]) takeover = Math.max(takeover, firstAnswer.index);
  }
  const serving: string[] = [];
  for (const [node, own] of byNode)
    if (own.some((op) => isAnswer(op) && op.index >= takeover)) serving.push(node);
  return serving;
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
  const last = own.at(-1) as Ended;
  return [{ ...lostService(last, lap), ...(isDeclined(last, plan) && { refusal: errorKind(last) }) }];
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

function lostService(op: Ended, { isLate }: Lap): LostService {
  return { node: op.node, f: op.f, ...(!isTimeout(op) && { error: errorOf(op) }), ...(isLate && { isLate }) };
}

// Decides when a fault struck, and which calls ended it on a node. The spans of faults and of nodes both come from here. Pure.

import type { History } from '../history/history.ts';
import type { NodeEvidence } from './fault-record.ts';
import type { FaultBandLike, FaultCall } from './fault-spans.ts';

/**
 * How an injection ended on one node. The heal and the recovery are usually the same call. But the heal of another fault may
 * restart the node earlier, and a heal may have to skip it. A call is absent if it never came.
 */
export interface FaultEnd {
  /** With this call the nemesis withdrew the fault: a heal that covers the node, or an injection that replaces this one. */
  readonly heal: FaultCall | undefined;
  /** This call saw that the node was rid of the fault. */
  readonly recovery: FaultCall | undefined;
  /** The first call that may have rid the node of it: the recovery, or an earlier heal that failed. */
  readonly firstAttempt: FaultCall | undefined;
  /** A stopped process was already running at its recovery, so a supervisor restarted it at an unknown time. */
  readonly cameBack: boolean;
}

export interface Injection {
  readonly band: FaultBandLike;
  readonly call: FaultCall;
  /** Nanoseconds since the start of the run: the invocation, plus any wait for a target. */
  readonly from: number;
  /** A call may wait for its moment, and has not struck while the nodes that it kills still answer. */
  readonly struckAt: number;
  /** Without a node, the end of a fault that has no targets. */
  readonly endOn: (node: string | undefined) => FaultEnd;
}

const nanosPerMs = 1_000_000;

/** The calls that inject these faults, with any outcome, band by band. `calls` are sorted by completion. */
export function traceInjections(
  history: History,
  calls: readonly FaultCall[],
  bands: readonly FaultBandLike[],
): Injection[] {
  return bands.flatMap((band) =>
    calls.flatMap((call, place): Injection[] => {
      if (!band.from.includes(call.f)) return [];
      const { waitedMs = 0 } = call.outcome.evidence;
      const from = history.time(call.index) + waitedMs * nanosPerMs;
      const struckAt = findLateStrike(history, call) ?? from;
      return [{ band, call, from, struckAt, endOn: (node) => traceEnd(history, calls, place, band, node) }];
    }),
  );
}

function findLateStrike(history: History, { index, completion, outcome }: FaultCall): number | undefined {
  const killed = Object.entries(outcome.evidence.nodes ?? {}).filter(
    ([, { status, now }]) => status !== 'skipped' && status !== 'failed' && now === 'dead',
  );
  if (killed.length === 0) return undefined;
  if (killed.every(([, seen]) => seen.struckAtEnd)) return history.time(completion);
  for (let answer = completion; answer > index; answer--)
    if (history.type(answer) === 'ok' && killed.some(([node]) => node === history.node(answer)))
      return history.time(answer);
  return undefined;
}

function traceEnd(
  history: History,
  calls: readonly FaultCall[],
  place: number,
  band: FaultBandLike,
  node: string | undefined,
): FaultEnd {
  const injection = calls[place] as FaultCall;
  const { nodes, 'clock-offsets': clockOffsets } = injection.outcome.evidence;
  const isClock = clockOffsets !== undefined;
  const { now, program } = observe(injection, node) ?? {};
  const wasStopped = !isClock && program === undefined && (now === 'dead' || now === 'paused');
  let [heal, recovery, firstAttempt]: (FaultCall | undefined)[] = [];
  for (let later = place + 1; later < calls.length && !(heal && recovery); later++) {
    const call = calls[later] as FaultCall;
    if (call.index < injection.completion) continue;
    const { status, evidence } = call.outcome;
    const seen = observe(call, node);
    const [isHeal, isInjection] = [band.to.includes(call.f), band.from.includes(call.f)];
    const replaces = isInjection && status === 'applied' && evidence.replaces === true;
    // Another fault's heal may have left nothing for this one to do.
    const isDone = status === 'applied' || (status === 'skipped' && evidence.nothingLeft === true);
    if (replaces || (isHeal && isDone && (nodes === undefined || covers(history, call, node)))) heal ??= call;

    const runsAgain = wasStopped && (seen?.was === 'running' || seen?.now === 'running');
    const setsClock = isInjection && isClock && seen?.status === 'applied';
    // A heal without evidence for single nodes applies to all.
    const isHealed = isHeal && (evidence.nodes === undefined ? status : seen?.status) === 'applied';
    if (runsAgain || replaces || setsClock || isHealed) recovery ??= call;
    if (recovery !== undefined || (isHeal && (seen?.status ?? status) === 'failed')) firstAttempt ??= call;
  }
  const cameBack = wasStopped && recovery !== undefined && observe(recovery, node)?.was === 'running';
  return { heal, recovery, firstAttempt, cameBack };
}

/** A word such as `one` heals only the nodes that it chose. */
function covers(history: History, { index, outcome }: FaultCall, node: string | undefined): boolean {
  const value = history.value(index) ?? 'all';
  const named = value === 'all' || Array.isArray(value) ? value : outcome.evidence.targets;
  return node === undefined || !Array.isArray(named) || named.includes(node);
}

function observe({ outcome }: FaultCall, node: string | undefined): NodeEvidence | undefined {
  return node === undefined ? undefined : outcome.evidence.nodes?.[node];
}

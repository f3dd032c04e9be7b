// Finds the calls that a system which is left alone leaves without an answer too often.

import { nanosPerMs } from '../../core/time/clock.ts';
import type { UsualCalls } from '../../facts/recorded-facts.ts';
import { errorKind, errorOf } from '../record/call-errors.ts';
import { kindOfCall, serviceOf } from '../record/ended-calls.ts';
import type { JudgedRun } from '../record/judged-run.ts';
import { type CountedCall, isAnswered } from './read-laps.ts';
import { isClearlyOver, isOver, maxErrorShare, maxRefusedShare, type Share } from './shares.ts';

/** How a node that does not lead turns a call away. */
const standbyWords =
  /leader|primary|master|follower|standby|replica|secondary|passive|read.?only|redirect|moved|unavailable|returned false|\b(?:30[78]|421|503)\b/i;
/** A node may fail calls while it drains or dies, and its exit may be noticed a second late. */
const dyingNanos = 2_000 * nanosPerMs;

/** A kind of call, a node, or a kind of call on one node, with the share of its calls that ended as `example` did. */
export interface Loss extends Share {
  readonly of: 'kind' | 'node' | 'service';
  /** The last call with the most frequent error, on the node that gave it most often. */
  readonly example: CountedCall;
  /** The last call with each other error. */
  readonly others?: readonly CountedCall[];
}

/** The errors that the adapter does not declare. They have one limit, whatever the warm-up showed. The worst share comes first. */
export function frequentErrors(calls: readonly CountedCall[], run: JudgedRun): readonly Loss[] {
  const counted = withoutExits(withoutStandbys(calls), run);
  return [
    ...lossesOf('kind', Map.groupBy(counted, kindOfCall), 'error'),
    ...lossesOf(
      'node',
      Map.groupBy(counted, ({ node }) => node),
      'error',
    ),
  ]
    .filter((loss) => isOver(loss, maxErrorShare))
    .sort((a, b) => b.failures / b.calls - a.failures / a.calls);
}

export function frequentRefusals(
  calls: readonly CountedCall[],
  usual: UsualCalls,
  run: JudgedRun,
): readonly Loss[] {
  const byKind = Map.groupBy(withoutExits(ofServingNodes(calls), run), kindOfCall);
  return lossesOf('kind', byKind, 'refusal').filter((loss) =>
    isOver(loss, maxRefusedShare(usual[kindOfCall(loss.example)]?.refusedShare)),
  );
}

/** Whether chance cannot explain the loss. A control run may yet show that as many refusals are usual. */
export function isProven(loss: Loss): boolean {
  const limit = loss.example.ending === 'refusal' ? maxRefusedShare() : maxErrorShare;
  return loss.of === 'service' || isClearlyOver(loss, limit);
}

function lossesOf(
  of: Loss['of'],
  groups: ReadonlyMap<string, readonly CountedCall[]>,
  ending: CountedCall['ending'],
): readonly Loss[] {
  return [...groups.values()].flatMap((calls) => {
    const failed = calls.filter((call) => call.ending === ending);
    const byError = [...Map.groupBy(failed, errorKind).values()].sort((a, b) => b.length - a.length);
    const [example, ...others] = byError.flatMap((own) => ofWorstService(own).slice(-1));
    return example === undefined ? [] : { of, example, others, failures: failed.length, calls: calls.length };
  });
}

function ofWorstService(calls: readonly CountedCall[]): readonly CountedCall[] {
  return [...Map.groupBy(calls, serviceOf).values()].sort((a, b) => b.length - a.length)[0] ?? [];
}

/** The kinds of calls that each node answers. */
export function servicesIn(calls: readonly CountedCall[]): ReadonlySet<string> {
  return new Set(calls.filter(isAnswered).map(serviceOf));
}

/** Leaves out a kind of call on a node that answers none of them, such as a standby's writes. */
export function ofServingNodes(
  calls: readonly CountedCall[],
  serving = servicesIn(calls),
): readonly CountedCall[] {
  return calls.filter((call) => serving.has(serviceOf(call)));
}

/** A node that answers none of a kind of call may be a standby. If several others answer, no leader explains that, and its reply must. */
function withoutStandbys(calls: readonly CountedCall[]): readonly CountedCall[] {
  const serving = servicesIn(calls);
  const answered = [...Map.groupBy(calls.filter(isAnswered), kindOfCall)];
  const shared = answered.flatMap(([kind, own]) => (servicesIn(own).size > 1 ? kind : []));
  const isBroken = (call: CountedCall): boolean =>
    shared.includes(kindOfCall(call)) && call.ending === 'error' && !standbyWords.test(errorOf(call));
  return calls.filter((call) => serving.has(serviceOf(call)) || isBroken(call));
}

/** An accepted or excused exit costs each client the calls from just before it until the client's next answer. */
function withoutExits(calls: readonly CountedCall[], { exits, plan }: JudgedRun): readonly CountedCall[] {
  const clientOf = ({ process }: CountedCall): number => Number(process) % (plan.concurrency ?? 1);
  const byClient = Map.groupBy(calls, (call) => `${clientOf(call)} ${kindOfCall(call)}`);
  const start = (calls[0]?.time ?? 0) - dyingNanos;
  const times = exits.flatMap(({ at = -Infinity }) => (at < start ? [] : at));
  const lost = [...byClient.values()].flatMap((own) =>
    times.flatMap((at) => {
      const before = own.findLastIndex((call) => call.time < (isAnswered(call) ? at : at - dyingNanos));
      const after = own.findIndex((call) => isAnswered(call) && call.time >= at);
      return own.slice(before + 1, after === -1 ? Infinity : after);
    }),
  );
  return [...new Set(calls).difference(new Set(lost))];
}

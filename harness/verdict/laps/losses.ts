// Finds the calls that a system which is left alone leaves without an answer too often.

import type { UsualCalls } from '../../facts/recorded-facts.ts';
import { errorKind } from '../record/call-errors.ts';
import { kindOfCall, serviceOf } from '../record/ended-calls.ts';
import type { JudgedRun } from '../record/judged-run.ts';
import { type CountedCall, isAnswered } from './read-laps.ts';
import { isClearlyOver, isOver, maxErrorShare, maxRefusedShare, type Share } from './shares.ts';

/** A kind of call, a node, or a kind of call on one node, with the share of its calls that ended as `example` did. */
export interface Loss extends Share {
  readonly of: 'kind' | 'node' | 'service';
  /** The last call with the most frequent error, on the node that gave it most often. */
  readonly example: CountedCall;
  /** The last call with each other error. */
  readonly others?: readonly CountedCall[];
}

/** The errors that the adapter does not declare. They have one limit, whatever the warm-up showed. */
export function frequentErrors(calls: readonly CountedCall[], run: JudgedRun): readonly Loss[] {
  const counted = withoutExits(ofServingNodes(calls), run);
  return [
    ...lossesOf('kind', Map.groupBy(counted, kindOfCall), 'error'),
    ...lossesOf(
      'node',
      Map.groupBy(counted, ({ node }) => node),
      'error',
    ),
  ].filter((loss) => isOver(loss, maxErrorShare));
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

/** An accepted or excused exit costs each client the calls between its last answer before the exit and its first one after. */
function withoutExits(calls: readonly CountedCall[], { exits, plan }: JudgedRun): readonly CountedCall[] {
  const clientOf = ({ process }: CountedCall): number => Number(process) % (plan.concurrency ?? 1);
  const byClient = Map.groupBy(calls, (call) => `${clientOf(call)} ${kindOfCall(call)}`);
  const start = Math.min(...calls.map(({ time, nanos }) => time - nanos));
  const times = exits.flatMap(({ at = -Infinity }) => (at < start ? [] : at));
  const lost = [...byClient.values()].flatMap((own) =>
    times.flatMap((at) => {
      const before = own.findLastIndex((call) => isAnswered(call) && call.time < at);
      const after = own.findIndex((call) => isAnswered(call) && call.time >= at);
      return own.slice(before + 1, after === -1 ? Infinity : after);
    }),
  );
  return [...new Set(calls).difference(new Set(lost))];
}

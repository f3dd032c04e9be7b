// Finds the errors that serving nodes may get more often than they do without faults. Pure.

import {
  hasAnswers,
  pooled,
  type Service,
  type Share,
  shareOf,
  type Tally,
  wholeAndParts,
} from '../../facts/tally.ts';
import { type Answer, compareShares, hasRisen } from './compare-shares.ts';
import { isSameService, type LapSeries } from './lap-series.ts';

/** An error that has come in this many laps counts as lasting. */
const lastingLaps = 5;

/** One kind of error in some services, whose share is not known to be as low as in the warm-up. */
export interface Rise {
  readonly error: string;
  /** The pooled laps of one node or all, with one kind of call or all that get the error. */
  readonly services: Tally;
  /** All nodes of the role. */
  readonly nodes: readonly string[];
  readonly share: Share;
  /** In the warm-up, on all of those nodes. */
  readonly usual: Share;
  /** The warm-up had the error in these kinds of calls, even if `usual` does not count it. */
  readonly isKnown: boolean;
  /** The warm-up is enough to show the rise. */
  readonly isProven: boolean;
  readonly isLasting: boolean;
  readonly isInLastLap: boolean;
  /** The number of shares that are compared with it. */
  readonly comparisons: number;
}

export function risesOf(series: LapSeries): readonly Rise[] {
  const laps = series.laps.map((lap) => servingIn(lap, series));
  const pool = pooled(series.sampledLaps === 0 ? laps : laps.slice(-series.sampledLaps));
  const all = [series.usual, ...laps];
  const counts = all.flat();
  const nodes = [...new Set(counts.map(({ node }) => node))];
  const candidates = [...new Set(counts.flatMap(({ errors }) => Object.keys(errors)))].flatMap((error) => {
    const hits = all.map((tally) => shareOf(tally, error).errors > 0);
    if (hasEnded(hits)) return [];
    const calls = new Set(counts.filter(({ errors }) => errors[error]).map(({ call }) => call));
    const affected = pool.filter(({ call }) => calls.has(call));
    const course = {
      isLasting: hits.filter(Boolean).length >= lastingLaps,
      isInLastLap: hits.at(-1) === true,
    };
    return wholeAndParts(affected, 'call')
      .flatMap((some) => wholeAndParts(some, 'node'))
      .map((services) => ({ error, services, nodes, share: shareOf(services, error), ...course }));
  });
  return candidates.flatMap((candidate) => {
    const { error, share, services } = candidate;
    const usual = shareOf(counterparts(candidate, series.usual), error);
    // A node that does as well as its peers is covered by the share of all nodes.
    const peers = counterparts(candidate, pool).filter((each) => !services.includes(each));
    const isSame = [usual, shareOf(peers, error)].some((other) => compareShares(share, other, 1) === 'same');
    if (isSame) return [];
    const isKnown = shareOf(counterparts(candidate, series.onceUp), error).errors > 0;
    const rise = { ...candidate, usual, isKnown, comparisons: candidates.length };
    return { ...rise, isProven: answerFor(rise, series.usual) === 'worse' };
  });
}

/** A service without an answer is a silence instead. One that was idle in the warm-up is needed only in place of another. */
function servingIn(lap: Tally, { idle, serving }: LapSeries): Tally {
  const isNeeded = (service: Service): boolean =>
    !idle.some((each) => isSameService(each, service)) ||
    (serving.get(service.call) ?? []).some(
      (node) => !lap.some((each) => hasAnswers(each) && isSameService(each, { node, call: service.call })),
    );
  return lap.filter((each) => hasAnswers(each) && isNeeded(each));
}

/** A lap may miss a broken worker by luck, so each lap with the error takes another without it. */
function hasEnded(hits: readonly boolean[]): boolean {
  const cleanLaps = hits.length - 1 - hits.lastIndexOf(true);
  return cleanLaps > Math.min(hits.filter(Boolean).length, lastingLaps);
}

/** The same kinds of calls on all nodes of the role. */
export function counterparts({ services, nodes }: Pick<Rise, 'services' | 'nodes'>, tally: Tally): Tally {
  return tally.filter(
    ({ node, call }) => nodes.includes(node) && services.some((each) => each.call === call),
  );
}

/** Compares a rise with calls that no fault has disturbed: those of the warm-up, or of a control run. */
export function answerFor(rise: Omit<Rise, 'isProven'>, undisturbed: Tally): Answer {
  const { error, share, services, comparisons } = rise;
  const usual = counterparts(rise, undisturbed);
  const answer = compareShares(share, shareOf(usual, error), comparisons);
  if (answer !== 'worse' || new Set(services.map(({ node }) => node)).size > 1) return answer;
  // One node may always get most of the errors, as a leader does, and it need not be the same one.
  const byNode = [...Map.groupBy(usual, ({ node }) => node).values()];
  const standsOut = (own: Tally): boolean => {
    const others = usual.filter((each) => !own.includes(each));
    return compareShares(shareOf(own, error), shareOf(others, error), 1) !== 'same';
  };
  return byNode.filter(standsOut).every((own) => hasRisen(share, shareOf(own, error))) ? 'worse' : 'open';
}

/** The services that have their part in a rise. A healthy node may be pooled with broken ones. */
export function blamedFor({ error, share, services }: Rise): Tally {
  return services.filter((each) => each.errors[error] && !hasRisen(share, shareOf([each], error)));
}

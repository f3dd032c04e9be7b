// Finds the services that answer nothing. As many nodes as served a kind of call in the warm-up must serve it again, so a new leader or a
// standby may take over. Pure.

import { hasAnswers, type Service, serviceKey, shareOf, type Tally } from '../../facts/tally.ts';
import { compareShares } from './compare-shares.ts';
import { isSameService, type LapSeries } from './lap-series.ts';

/** If two calls in five meet a conflict, more than this many in a row do so about once in a hundred tries. */
const maxUnluckyCalls = 4;

export interface Silence extends Service {
  /** Its calls since the last lap in which it answered. */
  readonly errors: number;
}

export interface Silences {
  /** They answered nothing in their last lap, which may be chance. A few usual errors after an earlier answer are not listed. */
  readonly all: readonly Silence[];
  /** Chance does not explain these. */
  readonly proven: readonly Silence[];
  /** These answered nothing in any lap after the recovery timeout. */
  readonly lasting: readonly Silence[];
}

export function silencesOf(
  { usual, serving, lead, laps, sampledLaps }: LapSeries,
  usualErrors: readonly string[],
): Silences {
  const tallies = [lead, ...laps];
  const services = [...Map.groupBy(tallies.flat(), serviceKey).values()];
  const nodeCount = new Set(services.map(([first]) => first?.node)).size;
  const spareFor = (call: string): number => Math.max(0, nodeCount - (serving.get(call)?.length ?? 0));
  const unreplaced = (some: readonly Silence[]): readonly Silence[] =>
    some.filter(
      ({ node, call }) =>
        serving.get(call)?.includes(node) &&
        some.filter((each) => each.call === call).length > spareFor(call),
    );
  const silent = services.flatMap((own): Silence[] => {
    const streak = streakOf(own);
    return streak.slice(0, 1).map(({ node, call }) => ({ node, call, errors: shareOf(streak).errors }));
  });

  // Each lap after the timeout is another look. The sum of 1 / (n (n + 1)) over all of them is 1.
  const comparisons = (services.length + nodeCount) * Math.max(1, sampledLaps * (sampledLaps + 1));
  const isDown = (node: string, isCounted: (service: Service) => boolean): boolean => {
    const own = tallies.map((tally): Tally => tally.filter((each) => each.node === node && isCounted(each)));
    const streak = own.slice(own.findLastIndex((tally) => tally.some(hasAnswers)) + 1).flat();
    const before = usual.filter(({ call }) => streak.some((each) => each.call === call));
    return compareShares(shareOf(streak), shareOf(before), comparisons) === 'worse';
  };
  // Timeouts leave few calls of each kind, so a node's calls also count together.
  const proven = silent.filter(
    ({ node, call }) =>
      isDown(node, (each) => each.call === call) || isDown(node, (each) => spareFor(each.call) === 0),
  );
  const sample = laps.slice(laps.length - sampledLaps).flat();
  const answering = new Set(sample.filter(hasAnswers).map(serviceKey));
  const isUnlucky = (silence: Silence): boolean => {
    const own = laps.flat().filter((each) => isSameService(each, silence));
    const errors = streakOf(own).flatMap((each) => Object.keys(each.errors));
    return (
      own.some(hasAnswers) &&
      silence.errors <= maxUnluckyCalls &&
      errors.every((error) => usualErrors.includes(error))
    );
  };
  const doubtful = silent.filter((each) => proven.includes(each) || !isUnlucky(each));
  const lasting = doubtful.filter((each) => !answering.has(serviceKey(each)));
  return { all: unreplaced(doubtful), proven: unreplaced(proven), lasting: unreplaced(lasting) };
}

/** One service's laps since the last in which it answered. */
function streakOf(laps: Tally): Tally {
  return laps.slice(laps.findLastIndex(hasAnswers) + 1);
}

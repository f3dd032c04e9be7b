// What the comparison of laps looks at.

import {
  type CountedCall,
  type Service,
  servingNodes,
  type Tally,
  tallyOf,
  tallyOfWarmUp,
} from '../../facts/tally.ts';

/** This many laps give a rough share. */
export const minPooledLaps = 6;

export interface WarmUp {
  readonly usual: Tally;
  /** By kind of call, the nodes that served it at the end of the warm-up. */
  readonly serving: ReadonlyMap<string, readonly string[]>;
  /** The services that were called and never answered, such as a standby's writes. */
  readonly idle: readonly Service[];
  /** The calls once the system was up. `usual` lacks the errors that happened to hit a service's first calls. */
  readonly onceUp: Tally;
  /** All calls of its lap, or of the whole warm-up if it had no lap. */
  readonly bursts: Tally;
}

/** The laps of one role's nodes, since the last heal or since the quiet time. */
export interface LapSeries extends WarmUp {
  /** Each service's last call before the first lap. */
  readonly lead: Tally;
  readonly laps: readonly Tally[];
  /** How many of the last laps began after the recovery timeout. Only they can convict, since a recovery may cause errors until then. */
  readonly sampledLaps: number;
}

export function warmUpOf(calls: readonly CountedCall[]): WarmUp {
  const byKind = [...Map.groupBy(calls, ({ call }) => call)];
  const usual = tallyOfWarmUp(calls);
  const isServed = (call: Service): boolean => usual.some((service) => isSameService(service, call));
  const lap = calls.filter(({ isInLap }) => isInLap);
  return {
    usual,
    serving: new Map(byKind.map(([call, own]) => [call, servingNodes(own)])),
    idle: calls.filter((each) => !isServed(each)),
    onceUp: tallyOf(callsOnceUp(calls.filter(isServed))),
    bursts: tallyOf(lap.length > 0 ? lap : calls),
  };
}

/** Counts these laps as part of the warm-up. */
export function withUsualCalls(series: LapSeries, laps: Tally): LapSeries {
  const { usual, onceUp, bursts } = series;
  return {
    ...series,
    usual: [...usual, ...laps],
    onceUp: [...onceUp, ...laps],
    bursts: [...bursts, ...laps],
  };
}

/** An error counts if its node has answered some call, and some node has answered that kind of call. */
function callsOnceUp(calls: readonly CountedCall[]): readonly CountedCall[] {
  const [nodes, kinds] = [new Set<string>(), new Set<string>()];
  return calls.filter(({ node, call, error }) => {
    if (error === undefined) {
      nodes.add(node);
      kinds.add(call);
    }
    return nodes.has(node) && kinds.has(call);
  });
}

export function isSameService(a: Service, b: Service): boolean {
  return a.node === b.node && a.call === b.call;
}

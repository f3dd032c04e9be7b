// What the comparison of laps looks at.

import { groupBy } from '../../core/group-by.ts';
import { type CountedCall, type Service, servingNodes, type Tally, tallyOfWarmUp } from './tally.ts';

export interface WarmUp {
  readonly usual: Tally;
  /** By kind of call, the nodes that served it at the end of the warm-up. */
  readonly serving: ReadonlyMap<string, readonly string[]>;
  /** The services that were called and never answered, such as a standby's writes. */
  readonly idle: readonly Service[];
  /** The errors that came once the system was up. `usual` lacks those that happened to hit a service's first calls. */
  readonly knownErrors: readonly Pick<CountedCall, 'call' | 'error'>[];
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
  const byKind = [...groupBy(calls, ({ call }) => call)];
  const usual = tallyOfWarmUp(calls);
  const isServed = (call: Service): boolean => usual.some((service) => isSameService(service, call));
  return {
    usual,
    serving: new Map(byKind.map(([call, own]) => [call, servingNodes(own)])),
    idle: calls.filter((each) => !isServed(each)),
    knownErrors: errorsOnceUp(calls.filter(isServed)),
  };
}

/** An error counts if its node has answered some call, and some node has answered that kind of call. */
function errorsOnceUp(calls: readonly CountedCall[]): WarmUp['knownErrors'] {
  const [nodes, kinds] = [new Set<string>(), new Set<string>()];
  const errors: Pick<CountedCall, 'call' | 'error'>[] = [];
  for (const { node, call, error } of calls) {
    if (error === undefined) {
      nodes.add(node);
      kinds.add(call);
    } else if (nodes.has(node) && kinds.has(call)) errors.push({ call, error });
  }
  return errors;
}

export function isSameService(a: Service, b: Service): boolean {
  return a.node === b.node && a.call === b.call;
}

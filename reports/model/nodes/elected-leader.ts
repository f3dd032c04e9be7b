// The leader that Raft's messages show at one moment. A poll may see it only seconds later.

import { isFolded, type RaftOverview } from '../../../checkers/raft/overview/overview.ts';

export interface ElectedLeader {
  readonly node: string;
  readonly term: number;
  readonly wonAt: number;
}

/** The last winner up to `time`. Undefined unless the messages of a single group tell that. */
export function findElectedLeader(
  overview: RaftOverview | undefined,
  time: number,
): ElectedLeader | undefined {
  const [group, other] = overview?.groups ?? [];
  if (overview?.source !== 'network' || other !== undefined || time > (overview.cutOffAt ?? Infinity))
    return undefined;
  const last = group?.elections.findLast((row) =>
    isFolded(row) ? row.wins > 0 && row.time <= time : (row.wonAt ?? Infinity) <= time,
  );
  if (last === undefined || isFolded(last) || last.wonAt === undefined) return undefined;
  return { node: last.candidate, term: last.term, wonAt: last.wonAt };
}

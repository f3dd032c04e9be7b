// The elections and the final logs of a run, cut down to a size that does not grow with its length.

import type { RaftRecording } from '../events.ts';
import { compareNames, type NodePicture, withDrawnSegments } from '../node-pictures.ts';
import type { Election } from './election-log.ts';

/** Consecutive elections that share a row, because all failed or because the run has too many. */
export interface FoldedElections {
  readonly count: number;
  readonly wins: number;
  readonly time: number;
  readonly endTime: number;
  readonly minTerm: number;
  readonly maxTerm: number;
  readonly candidates: readonly string[];
}

export type ElectionRow = Election | FoldedElections;

export interface GroupOverview<Row = ElectionRow> {
  /** Empty if the messages name no group. */
  readonly group: string;
  readonly elections: readonly Row[];
  readonly finalLogs: readonly NodePicture[];
}

export interface RaftOverview {
  readonly source: RaftRecording['source'];
  /** The time of the last recorded event, if the recording ended before the run did. */
  readonly cutOffAt?: number;
  readonly groups: readonly GroupOverview[];
  readonly omittedGroups: number;
}

const maxGroups = 16;
/** For all groups together. */
const maxRows = 200;

export function overviewOf(
  groups: readonly GroupOverview<Election>[],
  source: RaftRecording['source'],
  cutOffAt: number | undefined,
): RaftOverview {
  const shown = groups.toSorted((a, b) => compareNames(a.group, b.group)).slice(0, maxGroups);
  return {
    source,
    ...(cutOffAt !== undefined && { cutOffAt }),
    groups: shown.map(({ group, elections, finalLogs }) => ({
      group,
      elections: rowsOf(elections, Math.floor(maxRows / shown.length)),
      finalLogs: withDrawnSegments(finalLogs),
    })),
    omittedGroups: groups.length - shown.length,
  };
}

export function isFolded(row: ElectionRow): row is FoldedElections {
  return 'count' in row;
}

/** Any row as counts and ranges. */
export function summaryOf(row: ElectionRow): FoldedElections {
  return isFolded(row) ? row : fold([row]);
}

/** Beyond the limit, the middle of the run becomes one row. */
function rowsOf(elections: readonly Election[], limit: number): readonly ElectionRow[] {
  const batches: Election[][] = [];
  for (const election of elections) {
    const batch = batches.at(-1);
    if (batch !== undefined && batch[0]?.wonAt === undefined && election.wonAt === undefined)
      batch.push(election);
    else batches.push([election]);
  }
  if (batches.length > limit) {
    const start = Math.floor(limit / 2);
    const middle = batches.splice(start, batches.length - limit + 1);
    batches.splice(start, 0, middle.flat());
  }
  return batches.flatMap<ElectionRow>((batch) => (batch.length === 1 ? batch : fold(batch)));
}

function fold(elections: readonly Election[]): FoldedElections {
  return {
    count: elections.length,
    wins: elections.filter(({ wonAt }) => wonAt !== undefined).length,
    time: elections.reduce((min, { time }) => Math.min(min, time), Infinity),
    endTime: elections.reduce((max, { time, wonAt = time }) => Math.max(max, wonAt), -Infinity),
    minTerm: elections.reduce((min, { term }) => Math.min(min, term), Infinity),
    maxTerm: elections.reduce((max, { term }) => Math.max(max, term), -Infinity),
    candidates: [...new Set(elections.map(({ candidate }) => candidate))].sort(compareNames),
  };
}

// What a run keeps of its nodes' logs.

import { stableLine } from '../core/crash-logs/crash-site.ts';

/** What a node had logged when a fault gave it a reason to panic. */
export interface LogMark {
  /** The size of log.txt. */
  readonly logBytes: number;
  /** The forbidden lines in its other logs. */
  readonly forbiddenLines: readonly string[];
}

export const maxLinesPerNode = 20;

/** No user accepts this many signatures one by one, so further ones cannot change a verdict. */
const maxSignaturesOfNode = 500;

export const maxLineLength = 2_000;

/** Keeps the first few lines, and after them the first of each signature, so that an accepted line cannot crowd out another. */
export function lineLimit(): (line: string) => boolean {
  const signatures = new Set<string>();
  let count = 0;
  return (line) => {
    const known = signatures.size;
    if (known < maxSignaturesOfNode) signatures.add(stableLine(line));
    return ++count <= maxLinesPerNode || signatures.size > known;
  };
}

/** Uses search(), because test() on a global pattern would resume after its last match. */
export function matchesAny(line: string, patterns: readonly RegExp[]): boolean {
  return patterns.some((pattern) => line.search(pattern) !== -1);
}

/** Beside a node's log, with the times at which that grew. */
export const arrivalsFile = 'log-arrivals.jsonl';

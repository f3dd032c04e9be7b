// Determines the times of log lines. Lines of Faultline's systems begin with an ISO time, and other formats are recognized too.
// Timestamps come from the node's own clock, which a fault may have changed.

import { faultCalls } from '../../../checkers/faults/fault-spans.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import type { LogLine } from '../../../harness/run-directory/watched-nodes.ts';

/** The offset of a node's clock, as clock faults read it. */
export interface ClockSample {
  /** Nanoseconds since the start of the run, when the fault that changed the clock began. */
  readonly since: number;
  /** Milliseconds; negative if the clock is behind. */
  readonly aheadMs: number;
}

/** A node's clock samples, by time. Empty if no fault read the clock, which is then assumed to be correct. */
export function clockOf({ history }: Pick<TestRun, 'history'>, node: string): ClockSample[] {
  return faultCalls(history).flatMap(({ index, outcome }) => {
    const ahead = outcome.evidence['clock-offsets']?.[node];
    return ahead === undefined ? [] : { since: history.time(index), aheadMs: ahead * 1000 };
  });
}

const isoPattern = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d(?:[.,]\d{1,9})?)(Z|[+-]\d\d:?\d\d)?/;
/** `{"level":"info","ts":"2026-03-14T09:26:53.589Z",…` */
const isoMemberPattern = /"(?:ts|time|timestamp|@timestamp)":"(\d{4}-\d\d-\d\dT[^"]{8,40})"/;
/** `8703:M 14 Mar 2026 09:26:53.589 * …` */
const redisPattern = /^\d+:[A-Z] (\d{1,2} [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d(?:\.\d+)?) /;
const maxStampOffset = 300;

/** Milliseconds since 1970 by the node's clock; undefined if the line has no time. Times without a zone are in UTC. */
export function stampOf(line: string): number | undefined {
  const head = line.slice(0, maxStampOffset);
  const plain = isoPattern.exec(head);
  if (plain !== null) return parseTimestamp(`${plain[1]}T${plain[2]?.replace(',', '.')}${plain[3] ?? 'Z'}`);
  const member = isoMemberPattern.exec(head)?.[1];
  if (member !== undefined) return parseTimestamp(/(Z|[+-]\d\d:?\d\d)$/.test(member) ? member : `${member}Z`);
  const day = redisPattern.exec(head)?.[1];
  return day === undefined ? undefined : parseTimestamp(`${day} UTC`);
}

/** Reduces fractions of a second to three digits, which every implementation of Date.parse accepts. */
function parseTimestamp(text: string): number | undefined {
  const time = Date.parse(text.replace(/(\.\d{3})\d+/, '$1').replace(/([+-]\d\d)(\d\d)$/, '$1:$2'));
  return Number.isNaN(time) ? undefined : time;
}

export type Aligned = Omit<LogLine, 'text'>;

/** Tolerance for lines that are slightly out of order, and for readings that are some milliseconds late. */
const graceNanos = 250e6;
/** A clock with a smaller offset counts as correct, because readings are slightly delayed. */
const minSkewMs = 50;

/**
 * The first time at which the node's clock showed the timestamp, not before `after`, the time of the previous line, because logs are
 * written in order. If no such time is known, because the clock was moved back and forth, it is the time of the previous line.
 */
export function aligned(shown: number, samples: readonly ClockSample[], after: number): Aligned {
  const offsets = [{ since: -Infinity, aheadMs: 0 }, ...samples];
  const found = offsets
    .map(({ since, aheadMs }, i) => ({ since, at: shown - aheadMs * 1e6, until: offsets[i + 1]?.since }))
    .find(
      ({ since, at, until = Infinity }) =>
        at >= Math.max(since, after) - graceNanos && at <= until + graceNanos,
    );
  const time = found?.at ?? (after === -Infinity ? shown : after);
  const skewMs = (shown - time) / 1e6;
  // A line with a slightly earlier timestamp than the previous one was still written after it.
  if (samples.length === 0 || Math.abs(skewMs) < minSkewMs) return { time: Math.max(after, shown) };
  return { time: Math.max(after, time), skewMs };
}

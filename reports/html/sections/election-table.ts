// The elections of one Raft group, with the faults that were in effect during each.

import { plural } from '../../../checkers/plural.ts';
import { compareNames } from '../../../checkers/raft/node-pictures.ts';
import { type ElectionRow, isFolded, summaryOf } from '../../../checkers/raft/overview/overview.ts';
import { durationText, momentText } from '../../../checkers/time-text.ts';
import type { ShadedSpan } from '../../model/faults/fault-history.ts';
import { countText, shortened } from '../../text/safe-text.ts';
import { type Content, type Html, html, prose } from '../escape.ts';
import { swatch } from '../pictures/fault-bands.ts';
import { table } from '../table.ts';

export function electionTable(
  caption: string,
  rows: readonly ElectionRow[],
  spans: readonly ShadedSpan[],
): Html {
  return table(
    caption,
    ['Time', 'Term', 'Candidate', 'Votes from', 'Result', 'Faults in effect'],
    rows.map((row) => {
      const { time, endTime, minTerm, maxTerm, candidates } = summaryOf(row);
      return [
        rangeText(timeText(time), timeText(isFolded(row) ? endTime : time)),
        rangeText(String(minTerm), String(maxTerm)),
        names(candidates),
        voters(row),
        result(row),
        faultsBetween(spans, time, endTime),
      ];
    }),
    { captioned: false, stacked: true },
  );
}

/** Such as `2 elections won, 5 failed`. */
export function electionCountText(rows: readonly ElectionRow[]): string {
  const sum = (member: 'count' | 'wins'): number =>
    rows.reduce((total, row) => total + summaryOf(row)[member], 0);
  return `${plural(sum('wins'), 'election')} won, ${countText(sum('count') - sum('wins'))} failed`;
}

function voters(row: ElectionRow): Content {
  if (isFolded(row)) return undefined;
  return row.votes.length === 0 ? 'none seen' : names(row.votes.map(({ node }) => node));
}

function result(row: ElectionRow): Content {
  if (isFolded(row))
    return row.wins === 0 ? `${countText(row.count)} failed` : `not listed: ${electionCountText([row])}`;
  const { request, wonAt, overwrites } = row;
  if (wonAt === undefined) return 'failed';
  const took = request && wonAt > request.time ? ` in ${durationText(wonAt - request.time)}` : undefined;
  const followers = overwrites.map(({ node }) => node);
  return html`<strong>won</strong>${took}${followers.length === 0 ? undefined : html`; overwrote entries on ${names(followers)}`}`;
}

/** Each fault once, with all targets that it had in the period. */
function faultsBetween(spans: readonly ShadedSpan[], start: number, end: number): Content {
  const overlaps = ({ from, to }: Pick<ShadedSpan, 'from' | 'to'>): boolean => from <= end && start <= to;
  const active = spans.filter((span) => !span.hasNoEffect && overlaps(span));
  const colors = new Map(active.map(({ name, colour }) => [name, colour]));
  return [...colors].map(([name, color]) => {
    const stages = active.flatMap((span) => (span.name === name ? (span.stages ?? [span]) : []));
    const targets = stages.filter(overlaps).flatMap((stage) => stage.targets);
    return html`<div>${swatch(color)} ${prose(shortened(name, 60))} ${names(targets)}</div>`;
  });
}

function names(all: readonly string[]): Html {
  return prose(shortened([...new Set(all)].sort(compareNames).join(', '), 200));
}

function timeText(time: number): string {
  return time < 0 ? 'startup' : momentText(time).replace(' ', '\u00a0');
}

function rangeText(from: string, to: string): string {
  return from === to ? from : `${from} to ${to}`;
}

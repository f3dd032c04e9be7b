// The term, commit index and applied index that each node reported, over time and with the faults.

import type { StatusSample } from '../../../harness/facts/status-lines.ts';
import {
  type BrokenInvariant,
  type Counter,
  counterNames,
  counters,
  findDetails,
  isLeader,
} from '../../../harness/verdict/details.ts';
import { invariants } from '../../../harness/verdict/names.ts';
import { asSentence } from '../../model/violation/describe-violation.ts';
import { shortened } from '../../text/safe-text.ts';
import { type Html, html, prose } from '../escape.ts';
import { type LineLook, lineLegend, seriesLook } from '../legend.ts';
import type { StatusPoint } from '../pictures/status-chart.ts';
import type { RunView } from '../run-view.ts';

/** A line is interrupted where its node did not answer for this long. */
const gapNanos = 1.5e9;

interface NodeLine extends LineLook {
  readonly samples: readonly StatusSample[];
}

/** Undefined if no status was sampled. */
export function statusSection(view: RunView): Html | undefined {
  const { watched, plan, result } = view.run;
  const samples = watched?.statuses ?? [];
  const checked = result.parts?.[invariants];
  if (samples.length === 0 || checked === undefined) return undefined;
  const broken = findDetails(result, invariants) ?? [];
  const lines = plan.nodes.map((text, i) => ({
    ...seriesLook(i),
    text,
    samples: samples.filter(({ node }) => node === text),
  }));
  const reported = counters.filter((counter) => samples.some((sample) => sample[counter] !== undefined));
  const sentences =
    broken.length === 0 ? [checked.summary] : broken.slice(0, 10).map(({ sentence }) => sentence);
  return html`<ul>${sentences.map((sentence) => html`<li>${prose(shortened(asSentence(sentence), 500))}</li>`)}</ul>
${reported.map((counter) => html`<h3>${titleOf(counter)}</h3>${chart(view, counter, lines, broken)}`)}
${reported.length === 0 ? undefined : html`${lineLegend(lines)}<p class="quiet">A line has a gap where its node restarted or did not respond.${reported.includes('term') ? ' Dots on the term mark the leader.' : ''}${broken.length > 0 ? ' A vertical red line marks a violation.' : ''}</p>`}`;
}

function titleOf(counter: Counter): string {
  return counterNames[counter].replace(/^./, (letter) => letter.toUpperCase());
}

function chart(
  view: RunView,
  counter: Counter,
  lines: readonly NodeLine[],
  broken: readonly BrokenInvariant[],
): Html {
  return view.overTime({
    kind: 'status',
    label: `${titleOf(counter)} of each node over time`,
    isStepped: counter === 'term',
    lines: lines.map(({ samples, ...look }) => ({ ...look, points: pointsOf(samples, counter) })),
    violations: broken.map(({ time }) => time),
  });
}

function pointsOf(samples: readonly StatusSample[], counter: Counter): readonly StatusPoint[] {
  const known = samples.filter((sample) => sample[counter] !== undefined);
  return known.map((sample, i) => {
    const before = known[i - 1];
    const isJoined = before?.incarnation === sample.incarnation && sample.time - before.time < gapNanos;
    return [sample.time, sample[counter] ?? 0, isJoined, counter === 'term' && isLeader(sample)];
  });
}

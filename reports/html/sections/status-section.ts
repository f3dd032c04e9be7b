// The term, commit index and applied index that each node reported, over time and with the faults.

import { invariants } from '../../../harness/run/status/invariant-checker.ts';
import {
  type BrokenInvariant,
  type Counter,
  counterNames,
  counters,
  isLeader,
} from '../../../harness/run/status/invariants.ts';
import type { StatusSample } from '../../../harness/run/status/status-file.ts';
import { asSentence } from '../../model/describe-violation.ts';
import { countText, shortened } from '../../text/safe-text.ts';
import { type Html, html, prose } from '../escape.ts';
import { type LineLook, lineLegend, seriesLook } from '../legend.ts';
import { paint } from '../palette.ts';
import { faultBands, lanesHeight } from '../pictures/fault-bands.ts';
import { frame, pathData, picture, place, ticks, timeAxis, timeGrid } from '../pictures/time-axis.ts';
import { type Scale, valueGrid } from '../pictures/value-lines.ts';
import type { RunView } from '../run-view.ts';

const plotHeight = 150;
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
  const broken =
    checked.validity === 'invalid' ? (checked.details as unknown as readonly BrokenInvariant[]) : [];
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
  { facts, spans }: RunView,
  counter: Counter,
  lines: readonly NodeLine[],
  broken: readonly BrokenInvariant[],
): Html {
  const all = lines.flatMap(({ samples }) => samples);
  const values = all.flatMap((sample) => sample[counter] ?? []);
  const low = values.reduce((a, b) => Math.min(a, b));
  const high = values.reduce((a, b) => Math.max(a, b), low + 1);
  const axis = timeAxis(
    0,
    all.reduce((end, { time }) => Math.max(end, time), facts.end),
  );
  const top = 14 + lanesHeight(spans);
  const bottom = top + plotHeight;
  const x: Scale = (time) => place(axis.x(time));
  const y: Scale = (value) => place(bottom - 8 - ((value - low) / (high - low)) * (plotHeight - 16));
  const marks = ticks(low, high, Math.min(4, high - low)).map((value) => [value, countText(value)] as const);
  const drawn = lines.map(({ samples, stroke, dash }, line) => {
    // Nodes usually agree, so each line is shifted a little to keep it visible.
    const shift = (line - (lines.length - 1) / 2) * Math.min(2.5, 10 / lines.length);
    const known = samples.filter((sample) => sample[counter] !== undefined);
    const point = (sample: StatusSample): string =>
      `${x(sample.time)} ${place(y(sample[counter] ?? 0) + shift)}`;
    const path = known.map((sample, i) => {
      const before = known[i - 1];
      const isJoined = before?.incarnation === sample.incarnation && sample.time - before.time < gapNanos;
      if (!isJoined) return `M${point(sample)}h.1`;
      return `${counter === 'term' ? `H${x(sample.time)}` : ''}L${point(sample)}`;
    });
    const dots = counter === 'term' ? known.filter(isLeader).map((sample) => `M${point(sample)}h.1`) : [];
    return html`<g fill="none" stroke-linecap="round" ${paint({ stroke })}><path d="${pathData(path)}" stroke-width="1.8" stroke-dasharray="${dash}"/><path d="${pathData(dots)}" stroke-width="6"/></g>`;
  });
  const violations = broken.map(({ time }) => `M${x(time)} ${top}V${bottom}`);
  return picture(
    `${titleOf(counter)} of each node over time`,
    frame.width,
    bottom + 24,
    html`${timeGrid(axis, top, bottom)}${faultBands(spans, { left: frame.left, right: frame.right, top: 4, bottom, x: axis.x })}
${valueGrid(marks, y, frame)}${drawn}<path d="${pathData(violations)}" fill="none" stroke-width="1.5" ${paint({ stroke: 'bad' })}/>`,
  );
}

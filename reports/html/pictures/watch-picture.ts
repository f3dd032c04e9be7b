// Draws the violation of a watch as two columns: the changes that the store wrote, and what the watch delivered. A line joins each
// change to its deliveries, so a missing line is a lost event, and crossing lines are events out of order.

import type { WatchEvidence, WatchRow } from '../../../checkers/counterexample.ts';
import { safeLine, shortened } from '../../text/safe-text.ts';
import { type Html, html, svgProse } from '../escape.ts';
import { type Color, paint } from '../palette.ts';
import { drawing, forEachScreen } from './time-axis.ts';

const top = 30;
const rowHeight = 46;
const boxHeight = 38;
const characterWidth = 6.4;

const deliveryProblems: Readonly<Record<WatchEvidence['problem'], string>> = {
  unexpected: 'wrong prefix',
  unordered: 'out of order',
  duplicated: 'duplicate',
  missed: 'skipped',
  split: 'split off',
  early: 'before start',
  overtaken: 'too late',
  unseen: 'never delivered',
};

export function watchPicture(evidence: WatchEvidence): Html {
  const { prefix, from, written, delivered } = evidence;
  const names = (rows: readonly WatchRow[]): string =>
    rows.map((row) => `${revisionText(row)} ${changeText(row)}`).join(', ') || 'nothing';
  const label = safeLine(`Written: ${names(written)}. Delivered: ${names(delivered)}.`);
  const start = from === undefined ? '' : ` from revision ${from}`;
  return html`<p>Watch of <code>${shortened(safeLine(prefix), 80)}*</code>${start}</p>
${forEachScreen((isNarrow) => draw(evidence, label, isNarrow ? 300 : 500))}`;
}

function draw({ problem, written, delivered }: WatchEvidence, label: string, width: number): Html {
  const boxWidth = Math.min(190, width / 2 - 18);
  const right = width - boxWidth - 1;
  const places = deliveredPlaces(written, delivered);
  const rows = Math.max(written.length, ...places.map((place) => place + 1));
  const middle = (place: number): number => top + place * rowHeight + boxHeight / 2;
  const lines = delivered.map((row, i) => {
    const source = written.findIndex((change) => isSame(change, row));
    if (source === -1) return undefined;
    const path = `M${boxWidth + 1} ${middle(source)}L${right - 6} ${middle(places[i] ?? 0)}H${right}`;
    return html`<path d="${path}" fill="none" stroke-width="1.5" ${paint({ stroke: row.isWrong === true ? 'bad' : 'muted' })}/>`;
  });
  const heading = (x: number, text: string): Html =>
    html`<text x="${x}" y="18" font-weight="600" ${paint({ fill: 'text' })}>${text}</text>`;
  const content = html`${heading(1, 'Written')}${heading(right, 'Delivered, in order')}${lines}
${written.map((row, place) => box(row, 1, place, boxWidth, row.isWrong === true ? 'not delivered' : undefined))}
${delivered.map((row, i) => {
  const why = row.type === 'progress' && problem === 'overtaken' ? 'too early' : deliveryProblems[problem];
  return box(row, right, places[i] ?? 0, boxWidth, row.isWrong === true ? why : undefined);
})}`;
  return drawing(label, width, top + rows * rowHeight, content);
}

/** The row of each delivery: beside its change where the order allows it, so that a lost event leaves a hole. */
function deliveredPlaces(written: readonly WatchRow[], delivered: readonly WatchRow[]): number[] {
  let place = -1;
  return delivered.map(
    (row) =>
      (place = Math.max(
        place + 1,
        written.findIndex((change) => isSame(change, row)),
      )),
  );
}

function isSame(a: WatchRow, b: WatchRow): boolean {
  return a.revision === b.revision && a.key === b.key && a.type === b.type;
}

function box(row: WatchRow, x: number, place: number, width: number, problem: string | undefined): Html {
  const y = top + place * rowHeight;
  const tint: Color = row.type === 'progress' ? 'sunken' : 'okTint';
  const colors =
    problem === undefined
      ? { fill: tint, stroke: 'edge' as const }
      : ({ fill: 'badTint', stroke: 'bad' } as const);
  const fitted = (text: string): Html =>
    svgProse(shortened(safeLine(text), Math.floor((width - 10) / characterWidth)));
  const [first, second] =
    problem === undefined
      ? [revisionText(row), changeText(row)]
      : [`${row.revision ?? '?'}: ${problem}`, changeText(row)];
  return html`<g><title>${safeLine(`${revisionText(row)}: ${changeText(row)}`)}</title><rect x="${x}" y="${y}" width="${width}" height="${boxHeight}" rx="5" ${paint(colors)}/><text x="${x + 6}" y="${y + 15}" font-size="11" font-weight="600" ${paint({ fill: problem === undefined ? 'text' : 'bad' })}>${fitted(first)}</text><text x="${x + 6}" y="${y + 31}" ${paint({ fill: 'text' })}>${fitted(second)}</text></g>`;
}

function revisionText({ revision }: WatchRow): string {
  if (revision === undefined) return 'unknown revision';
  return revision.length > 9 ? revision : `revision ${revision}`;
}

function changeText({ type, key }: WatchRow): string {
  return key === undefined ? 'progress' : `${type} ${key}`;
}

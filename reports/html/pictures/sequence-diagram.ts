// A sequence diagram: a column for the clients and for each node, and a row for each step, with its time and its operation.

import { sequenceLabels } from '../../../checkers/time-text.ts';
import type { Step } from '../../../harness/run-directory/explanation.ts';
import type { MergedStep } from '../../model/cause/merged-steps.ts';
import { type Html, html, svgProse } from '../escape.ts';
import { type Color, paint } from '../palette.ts';
import { fitting } from './fault-bands.ts';
import { drawing, frame, place, scrolling } from './time-axis.ts';

const left = 190;
const top = 34;
const rowHeight = 30;
const maxColumnWidth = 400;
/** Room for the labels of the last column. */
const minLastWidth = 330;
const characterWidth = 6.7;

export function sequenceDiagram(merged: readonly MergedStep[]): Html {
  const steps = merged.map(({ step }) => step);
  const nodes = steps.flatMap(({ kind, from, to }) => (kind === 'message' ? [from, to] : [from]));
  const columns = [
    undefined,
    ...[...new Set(nodes.flatMap((node) => node ?? []))].sort((a, b) =>
      a.localeCompare(b, 'en', { numeric: true }),
    ),
  ];
  const columnWidth = Math.min(
    maxColumnWidth,
    (frame.width - left - minLastWidth) / Math.max(1, columns.length - 1),
  );
  const x = (node: string | undefined): number => left + columns.indexOf(node) * columnWidth;
  const height = top + steps.length * rowHeight + 6;
  const times = sequenceLabels(steps.map(({ time }) => time));
  const lifelines = columns.map(
    (node) =>
      html`<text x="${place(x(node))}" y="16" text-anchor="middle" font-size="13" font-weight="600" ${paint({ fill: 'text' })}>${svgProse(fitting(node ?? 'clients', Math.floor(columnWidth / 8)))}</text><path d="M${place(x(node))} 24V${height}" ${paint({ stroke: 'edge' })}/>`,
  );
  const rows = merged.map(({ step, operations }, index) => {
    const y = top + index * rowHeight + 20;
    return html`<g><title>${step.text}</title><text x="84" y="${y}" font-weight="600" ${paint({ fill: 'text' })}>${fitting(operations.join(', '), 12)}</text><text x="70" y="${y}" text-anchor="end" ${paint({ fill: 'muted' })}>${times[index]}</text>${step.kind === 'message' ? arrow(step, x(step.from), x(step.to), y) : mark(step, x(step.from), y)}</g>`;
  });
  const label = 'Sequence diagram of the operations';
  const heading = html`<text x="84" y="16" font-size="11" ${paint({ fill: 'muted' })}>operation</text>`;
  return scrolling(label, drawing(label, frame.width, height, html`${heading}${lifelines}${rows}`));
}

function arrow(step: Step, from: number, to: number, y: number): Html {
  const color: Color = step.isUndelivered ? 'bad' : 'accent';
  const direction = to >= from ? 1 : -1;
  // A node may send to itself.
  const end = place(from === to ? from + 24 : step.isUndelivered ? to - direction * 24 : to);
  const head = step.isUndelivered
    ? html`<path d="M${end - 4} ${y - 4}l8 8m0 -8l-8 8" stroke-width="2" ${paint({ stroke: color })}/>`
    : html`<path d="M${end} ${y}l${-8 * direction} -4v8z" ${paint({ fill: color })}/>`;
  const text = step.isUndelivered ? `${step.text} (never read)` : step.text;
  return html`<path d="M${place(from)} ${y}H${end}" stroke-width="1.5" stroke-dasharray="${step.isUncertain ? '4 3' : 'none'}" ${paint({ stroke: color })}/>${head}${label({ ...step, text }, Math.min(from, to) + 12, y - 5, 'text')}`;
}

function mark(step: Step, x: number, y: number): Html {
  const color: Color = step.kind === 'failure' ? 'bad' : step.kind === 'disk' ? 'teal' : 'muted';
  return html`<rect x="${place(x - 5)}" y="${y - 9}" width="10" height="10" rx="2" ${paint({ fill: color })}/>${label(step, x + 12, y, step.kind === 'failure' ? 'bad' : 'text')}`;
}

/** Its background keeps the lifelines from crossing the text. */
function label({ text, isUncertain }: Step, x: number, y: number, color: Color): Html {
  const shown = fitting(isUncertain ? `? ${text}` : text, Math.floor((frame.width - x) / characterWidth));
  return html`<rect x="${place(x - 2)}" y="${y - 11}" width="${place(shown.length * characterWidth + 4)}" height="14" ${paint({ fill: 'surface' })}/><text x="${place(x)}" y="${y}" font-family="ui-monospace, monospace" font-size="11" ${paint({ fill: color })}>${svgProse(shown)}</text>`;
}

// The nodes' logs side by side, colored by term, with each node's term, vote and commit index.

import { columnsOf, type NodePicture } from '../../../checkers/raft/node-pictures.ts';
import { shortened } from '../../text/safe-text.ts';
import { type Html, html, svgProse } from '../escape.ts';
import { type Color, paint } from '../palette.ts';
import { picture } from './time-axis.ts';

const termColors: readonly Color[] = [
  'okTint',
  'goodTint',
  'orangeTint',
  'violetTint',
  'tealTint',
  'pinkTint',
  'yellowTint',
];
const cell = { width: 38, height: 26 };
const [left, top, rowHeight] = [12, 24, 58];

export const raftLogsLegend =
  'Each box is an entry, with its term. The indexes are above them, and a dashed entry is not known to be committed on that node. A log is drawn as its node last showed it in a message.';

/** `actor` is the node to highlight, and `focus` the index that a breach is about. */
export function raftLogs(nodes: readonly NodePicture[], actor?: string, focus?: number): Html {
  const columns = columnsOf(nodes, focus);
  // A gap between two indexes takes half a column.
  const gapsBefore = (column: number): number =>
    columns.slice(1, column + 1).filter((index, i) => index > (columns[i] ?? 0) + 1).length;
  const x = (column: number): number => left + (column + gapsBefore(column) / 2) * cell.width;
  const header = columns.map((index, column) => {
    const gap =
      index > (columns[column - 1] ?? index) + 1
        ? html`<text x="${x(column) - cell.width / 4}" y="14">…</text>`
        : undefined;
    return html`${gap}<text x="${x(column) + cell.width / 2}" y="14"${index === focus ? html` font-weight="700" ${paint({ fill: 'bad' })}` : undefined}>${index}</text>`;
  });
  const rows = nodes.map((node, row) => {
    const y = top + row * rowHeight;
    return html`<text x="${left}" y="${y + 12}" font-size="13" ${paint({ fill: 'text' })}><tspan font-weight="700"${node.node === actor ? html` ${paint({ fill: 'accent' })}` : undefined}>${svgProse(shortened(node.node, 16))}</tspan> ${svgProse(stateText(node))}</text>
${columns.map((index, column) => entry(node, index, x(column), y + 19))}`;
  });
  return picture(
    `The logs of ${nodes.map((node) => `${node.node} (${stateText(node)})`).join(', ')}`,
    Math.max(420, x(columns.length) + left),
    top + nodes.length * rowHeight,
    html`<g font-size="11" text-anchor="middle" ${paint({ fill: 'muted' })}>${header}</g>${rows}`,
  );
}

function entry({ log, commit = -1 }: NodePicture, index: number, x: number, y: number): Html | undefined {
  const term = log.find(({ from, to }) => from <= index && index <= to)?.term;
  if (term === undefined) return undefined;
  const isCommitted = index <= commit;
  const fill = termColors[term % termColors.length] as Color;
  return html`<rect x="${x + 1}" y="${y}" width="${cell.width - 2}" height="${cell.height}" rx="3" stroke-width="${isCommitted ? 1.5 : 1}"${isCommitted ? undefined : html` stroke-dasharray="3 2"`} ${paint({ fill, stroke: isCommitted ? 'text' : 'muted' })}/><text x="${x + cell.width / 2}" y="${y + 18}" font-size="13" text-anchor="middle" ${paint({ fill: 'text' })}>${term}</text>`;
}

function stateText({ node, term, role, votedFor, commit }: NodePicture): string {
  const votes = votedFor.map((candidate) => (candidate === node ? 'itself' : candidate)).join(' and ');
  return [
    `${role} in term ${term}`,
    ...(votes === '' ? [] : [`voted for ${votes}`]),
    ...(commit === undefined || commit < 0 ? [] : [`commit index ${commit}`]),
  ].join(', ');
}

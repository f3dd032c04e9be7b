// Draws the cluster at one moment: its nodes on a circle, with a line for each link.

import { type ClusterState, describeCluster, type NodeState } from '../../model/nodes/cluster-state.ts';
import { asSentence } from '../../model/violation/describe-violation.ts';
import type { Incident } from '../../model/violation/incident.ts';
import { shortened } from '../../text/safe-text.ts';
import { type Html, html, prose, svgProse } from '../escape.ts';
import { legend } from '../legend.ts';
import { paint } from '../palette.ts';
import { fitting } from './fault-bands.ts';
import { stateLooks } from './nodes-picture.ts';
import { drawing, place } from './time-axis.ts';
import { cross } from './violation-marks.ts';

/** A larger cluster is only described. */
const maxNodes = 9;
const width = 350;
const nodeRadius = 33;
const margin = nodeRadius + 6;

interface Point {
  readonly x: number;
  readonly y: number;
}

type PlacedNode = NodeState & Point;

const linkMeanings = {
  open: 'not cut',
  cut: 'cut in both directions',
  'one-way': 'cut in the direction of the arrow',
} as const;

type LinkKind = keyof typeof linkMeanings;

export function clusterPicture(state: ClusterState, { node: answering, act }: Incident): Html {
  const facts = html`<ul>${describeCluster(state).map((fact) => html`<li>${prose(asSentence(shortened(fact, 1_000)))}</li>`)}</ul>`;
  if (state.nodes.length > maxNodes) return facts;
  const nodes = onCircle(state.nodes);
  const links = nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => linkBetween(a, b)));
  const kinds = [...new Set(links.map(({ kind }) => kind))];
  const content = html`${links.map(({ kind, from, to }) => html`<g data-link="${from.node} ${to.node} ${kind}">${linkLine(kind, from, to, nodeRadius + 2)}</g>`)}
${nodes.map((node) => nodeCircle(node, node.node === answering))}`;
  const height = Math.ceil(Math.max(...nodes.map(({ y }) => y)) + margin);
  const key = legend([
    ...kinds.map((kind) => [linkLine(kind, { x: 1, y: 8 }, { x: 29, y: 8 }, 0), linkMeanings[kind]] as const),
    ...(answering === undefined ? [] : [[cross(20, 8), act] as const]),
  ]);
  return html`<figure class="cluster">${drawing('The nodes and their links', width, height, content)}<figcaption>${facts}${key}</figcaption></figure>`;
}

function onCircle(nodes: readonly NodeState[]): PlacedNode[] {
  const radius = Math.min(width / 2 - margin, 50 + 14 * nodes.length);
  return nodes.map((node, i) => {
    const angle = (2 * Math.PI * i) / nodes.length;
    return {
      ...node,
      x: place(width / 2 + radius * Math.sin(angle)),
      y: place(margin + radius * (1 - Math.cos(angle))),
    };
  });
}

function linkBetween(a: PlacedNode, b: PlacedNode): { kind: LinkKind; from: PlacedNode; to: PlacedNode } {
  const [there, back] = [a.cutTo.includes(b.node), b.cutTo.includes(a.node)];
  if (there === back) return { kind: there ? 'cut' : 'open', from: a, to: b };
  return there ? { kind: 'one-way', from: a, to: b } : { kind: 'one-way', from: b, to: a };
}

/** `inset` is left free at both ends. */
function linkLine(kind: LinkKind, from: Point, to: Point, inset: number): Html {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const arrow = kind === 'one-way' ? 'm-8 -5l8 5l-8 5' : '';
  const strike = kind === 'open' ? '' : `M${place(length / 2 - 5)} -4l8 8m0 -8l-8 8`;
  return html`<path transform="translate(${from.x} ${from.y}) rotate(${place(degrees)})" d="M${inset} 0H${place(length - inset)}${arrow}${strike}" fill="none" stroke-width="${kind === 'open' ? 1 : 1.8}" ${paint({ stroke: kind === 'open' ? 'edge' : 'bad' })}/>`;
}

const processLooks = {
  running: { fill: 'surface', stroke: 'muted' },
  down: stateLooks.dead,
  restarting: stateLooks.dead,
  paused: stateLooks.paused,
  resuming: stateLooks.paused,
} as const;

function nodeCircle({ node, process, lead, x, y }: PlacedNode, hasAnswered: boolean): Html {
  const isRunning = process === 'running';
  const { fill, stroke } = lead && isRunning ? stateLooks.leader : processLooks[process];
  const notes = [
    ...(lead ? [lead.isInferred ? 'leader?' : 'leader'] : []),
    ...(isRunning ? [] : [process]),
    ...(isRunning && lead?.term ? [`term ${lead.term}`] : []),
  ];
  const top = place(y + 4 - 6 * notes.length);
  // Long names tend to differ at their end.
  const name = node.length <= 8 ? node : fitting(node, 6) + node.slice(-2);
  return html`<g text-anchor="middle"><title>${shortened(node, 200)}</title><circle cx="${x}" cy="${y}" r="${nodeRadius}" stroke-width="1.5" ${paint({ fill, stroke })}/><text x="${x}" y="${top}" font-weight="600" ${paint({ fill: 'text' })}>${svgProse(name)}</text>${notes.map((note, i) => html`<text x="${x}" y="${place(top + 12 * (i + 1))}" font-size="11" ${paint({ fill: 'text' })}>${note}</text>`)}${hasAnswered ? cross(place(x + (x < width / 2 ? -30 : 30)), place(y + (y > width / 2 ? 16 : -16))) : undefined}</g>`;
}

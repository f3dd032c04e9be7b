// Each node's faults over the run, derived from the nemesis's evidence with the widest possible time spans.

import type { History } from '../history/history.ts';
import { durationText } from '../time-text.ts';
import { cutOffNodes, hears, lostPeers } from './connectivity.ts';
import type { Evidence, NodeEvidence } from './fault-record.ts';
import { type FaultBandLike, type FaultCall, faultCalls, whyWithoutEffect } from './fault-spans.ts';
import { traceInjections } from './fault-timeline.ts';

/**
 * `dead`, `paused`: the state of its program. `cut-off`: the node and those that it can reach are not a majority. `links`: some
 * of its links are cut or impaired. `clock`: its clock was changed. `other`: other effects of a fault.
 */
export type NodeFaultKind = 'dead' | 'paused' | 'cut-off' | 'links' | 'clock' | 'other';

export interface NodeSpan {
  readonly kind: NodeFaultKind;
  /** The fault's name. */
  readonly fault: string;
  /** A short description. */
  readonly what: string;
  /** An abbreviation for narrow spaces, such as `+30 s`. */
  readonly short?: string;
  /** Nanoseconds since the start of the run. */
  readonly from: number;
  readonly to: number;
}

export interface FaultOfNode extends NodeSpan {
  readonly node: string;
  /** When it struck, which is where reports begin it. Verdicts use `from`, the invocation of the injection. */
  readonly struckAt: number;
  /** The invocation and the completion of the injection. */
  readonly startIndex: number;
  readonly appliedIndex: number;
  /** The invocation of the first call that may have ended the fault, and the completion of the one that did. Absent if none. */
  readonly healIndex?: number;
  readonly endIndex?: number;
  /** Whether the fault is known to have affected the node from `appliedIndex` to `healIndex`. */
  readonly isConfirmed: boolean;
}

/** `end`: the end of the run, in nanoseconds. */
export function nodeFaults(
  history: History,
  bands: readonly FaultBandLike[],
  nodes: readonly string[],
  end: number,
): FaultOfNode[] {
  return traceInjections(history, faultCalls(history), bands).flatMap(({ band, call, struckAt, endOn }) =>
    hitBy(call, nodes, band).map((hit): FaultOfNode => {
      const { firstAttempt, recovery, cameBack } = endOn(hit.node);
      return {
        ...hit,
        fault: band.name,
        from: history.time(call.index),
        struckAt,
        to: recovery === undefined ? end : history.time(recovery.completion),
        startIndex: call.index,
        appliedIndex: call.completion,
        ...(firstAttempt && { healIndex: firstAttempt.index }),
        ...(recovery && { endIndex: recovery.completion }),
        isConfirmed: !cameBack && whyWithoutEffect(call.outcome) === undefined,
      };
    }),
  );
}

type Hit = Pick<FaultOfNode, 'node' | 'kind' | 'what' | 'short'>;

/** The nodes affected by a call. A call that failed as a whole may still have affected some. */
function hitBy({ outcome }: FaultCall, nodes: readonly string[], band: FaultBandLike): Hit[] {
  const { evidence, status } = outcome;
  const observations = evidence.nodes;
  if (observations !== undefined) {
    return nodes.flatMap((node) => {
      const seen = observations[node];
      // Running another version does not impair a node.
      if (seen?.status !== 'applied' || seen.version !== undefined) return [];
      return [{ node, ...describeEffect(seen, evidence['clock-offsets'] !== undefined, band.name) }];
    });
  }
  if (status !== 'applied') return [];
  if (evidence.grudge !== undefined) return cutOf(evidence, nodes);
  const kind = evidence.links === undefined ? 'other' : 'links';
  return nodes
    .filter((node) => evidence.targets?.includes(node))
    .map((node) => ({ node, kind, what: band.name }));
}

/** The nodes whose links a partition blocks. */
export function cutOf(partition: Evidence, nodes: readonly string[]): Hit[] {
  const cutOff = cutOffNodes(partition, nodes);
  return nodes.flatMap((node): Hit[] => {
    const lost = lostPeers(partition, node, nodes);
    if (lost.length === 0) return [];
    const cuts = directions.flatMap(({ canHear, canSend, words, sign, all }) => {
      const peers = lost.filter(
        (peer) => hears(partition, node, peer) === canHear && hears(partition, peer, node) === canSend,
      );
      if (peers.length === 0) return [];
      return peers.length === nodes.length - 1
        ? all
        : { what: `${words} ${peers.join(', ')}`, short: sign + peers.join(',') };
    });
    const what = cuts.map((cut) => cut.what).join('; ');
    const clients = /^cut from[^;]*$/.test(what) ? ' and its clients' : '; cut from its clients';
    return [
      {
        node,
        kind: cutOff.includes(node) ? 'cut-off' : 'links',
        what: partition.clients?.includes(node) ? what + clients : what,
        short: cuts.map((cut) => cut.short).join(' '),
      },
    ];
  });
}

/** The ways in which a node's link can be cut. `all` describes a node whose links are all cut that way. */
const directions = [
  {
    canHear: false,
    canSend: false,
    words: 'cut from',
    sign: '',
    all: { what: 'cut from all nodes', short: 'isolated' },
  },
  {
    canHear: false,
    canSend: true,
    words: 'cannot hear',
    sign: 'from ',
    all: { what: 'cannot hear any node', short: 'deaf' },
  },
  {
    canHear: true,
    canSend: false,
    words: 'cannot send to',
    sign: 'to ',
    all: { what: 'cannot send to any node', short: 'mute' },
  },
] as const;

function describeEffect(seen: NodeEvidence, isClock: boolean, fault: string): Omit<Hit, 'node'> {
  if (isClock) return { kind: 'clock', ...describeClock(seen) };
  if (seen.program !== undefined) return { kind: 'other', what: `${fault} ${seen.program}` };
  if (seen.now === 'dead')
    return fault === 'kill'
      ? { kind: 'dead', what: 'down' }
      : { kind: 'dead', what: `down: ${fault}`, short: 'down' };
  if (seen.now === 'paused') return { kind: 'paused', what: fault === 'pause' ? 'paused' : fault };
  return { kind: 'other', what: fault };
}

function describeClock(seen: NodeEvidence): Pick<Hit, 'what' | 'short'> {
  const skew = skewOf(seen);
  return skew === undefined ? { what: 'clock changed' } : { what: `clock ${skew.text}`, short: skew.short };
}

/** What a call did to a node's clock, as in `back by 30 s` and `−30 s`. Undefined if it recorded no amount. */
export function skewOf({
  byMs,
  rate,
  deltaMs,
}: NodeEvidence = {}): { readonly text: string; readonly short: string } | undefined {
  if (byMs !== undefined) {
    const [direction, sign] = byMs < 0 ? ['back', '−'] : ['ahead', '+'];
    return {
      text: `${direction} by ${Math.abs(byMs) / 1000} s`,
      short: sign + durationText(Math.abs(byMs) * 1e6),
    };
  }
  if (rate !== undefined) return { text: `at ${rate} times normal speed`, short: `×${rate}` };
  if (deltaMs === undefined) return undefined;
  return { text: `back and forth by ${deltaMs / 1000} s`, short: `±${durationText(deltaMs * 1e6)}` };
}

// What a storm can do at a moment, and which of that it does: most likely what it has tried least in the same situation.

import type { Trigger } from '../../../checkers/faults/trigger.ts';
import type { Call } from '../../../checkers/history/operation.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { pickWeighted } from '../../generator/parallel.ts';
import { leaseJumpMs } from '../clock/aimed-skew.ts';
import { components, oneWay } from '../network/grudges.ts';
import { type Damage, isolate } from './damage.ts';
import { type StormFault, type stopFaults, stormCalls } from './storm-faults.ts';

export interface Aim {
  readonly nodes: readonly NodeName[];
  readonly node: NodeName;
  /** The receiver of its message, or else any other node. */
  readonly peer: NodeName;
  /** The last other node that was elected, or else the peer. */
  readonly leader: NodeName;
  readonly random: Random;
}

export interface Strike {
  /** Replaces the storm's damage. */
  readonly damage?: Damage;
  /** They come after that. */
  readonly calls?: readonly Call[];
  /** The node that it harms, if that is another than the one whose moment it is. */
  readonly victim?: NodeName;
  /** The damage must last until the node campaigns. */
  readonly awaitsCampaign?: true;
}

/**
 * - `promise`: the node has just vouched for something, as with a vote or an acknowledgment, which a crash may make it forget.
 * - `request`: any other message, which begins something that may be cut off.
 * - `sync`: only a crash can tell it from the message that follows it.
 * - `deposal`, `lag`: the node must be taken away, as a leader or as a follower.
 * - `restart`: it must recover from its disk, and the damage must stay.
 */
const purposes = ['promise', 'request', 'sync', 'deposal', 'lag', 'restart'] as const;

export type Purpose = (typeof purposes)[number];

/** In the order of the purposes. */
type Weights = readonly [number, number, number, number, number, number];

export interface StrikeKind {
  readonly needs: readonly StormFault[];
  readonly weights: Weights;
  /** It acts on the message itself, which must not have left yet. */
  readonly needsMessage?: true;
  readonly draw: (aim: Aim) => Strike;
}

function restart(fault: 'kill' | 'power', value: readonly NodeName[]): readonly Call[] {
  return stormCalls[fault].map((f) => ({ f, value }));
}

function cut(weights: Weights, grudgeOf: (aim: Aim) => NonNullable<Damage['grudge']>): StrikeKind {
  return { needs: ['partition'], weights, draw: (aim) => ({ damage: { grudge: grudgeOf(aim) } }) };
}

function stop(weights: Weights, fault: (typeof stopFaults)[number]): StrikeKind {
  return { needs: [fault], weights, draw: ({ node }) => ({ damage: { stopped: { fault, node } } }) };
}

function isolation(
  weights: Weights,
  more: readonly StormFault[],
  callsOf: (aim: Aim) => readonly Call[],
): StrikeKind {
  const skew = more.includes('clock') && ({ isSkewed: true } as const);
  return {
    needs: ['partition', ...more],
    weights,
    draw: (aim) => ({
      damage: { grudge: isolate(aim.nodes, aim.node, aim.random), ...skew },
      calls: callsOf(aim),
    }),
  };
}

const othersOf = ({ nodes, node }: Aim): readonly NodeName[] => nodes.filter((other) => other !== node);

const resetOf = (node: NodeName, peers: readonly NodeName[]): readonly Call[] => [
  { f: 'start-reset', value: [[node], peers] },
  { f: 'stop-reset' },
];

/** The weights are for a promise, a request, a sync, a deposal, a lag and a restart. */
const strikeKinds: readonly StrikeKind[] = [
  isolation([2, 10, 0, 10, 6, 0], [], () => []),
  // The leader overstays its lease, and the others stop honoring it early.
  isolation([0, 1, 0, 8, 0, 0], ['clock'], (aim) => [
    { f: 'bump-clock', value: { targets: [aim.node], byMs: -leaseJumpMs } },
    { f: 'bump-clock', value: { targets: othersOf(aim), byMs: leaseJumpMs } },
  ]),
  // A follower that restarts no longer knows when it last heard from the leader.
  isolation([0, 0, 0, 2, 0, 0], ['kill'], (aim) => restart('kill', othersOf(aim))),
  cut([3, 3, 0, 0, 0, 0], ({ nodes, peer, random }) => isolate(nodes, peer, random)),
  cut([1, 6, 0, 0, 0, 0], ({ nodes, leader, random }) => isolate(nodes, leader, random)),
  cut([1, 1, 0, 7, 0, 0], ({ node, peer }) => components([[node], [peer]])),
  cut([0.5, 1, 0, 1, 0, 0], ({ nodes, node }) => oneWay(nodes, [node], 'deaf')),
  cut([0.5, 0.5, 0, 1, 0, 0], ({ nodes, node }) => oneWay(nodes, [node], 'mute')),
  // It heals, so that what the cut has held back arrives in the middle of a step.
  { needs: [], weights: [1, 2, 0, 0, 0, 0], draw: () => ({ damage: {} }) },
  stop([1, 3, 0, 3, 1, 0], 'pause'),
  stop([1, 1, 1, 2, 4, 0], 'kill'),
  stop([1, 1, 1, 2, 4, 0], 'power'),
  // Its peer is cut off too, so that an election comes before anything can repair the node.
  {
    needs: ['partition', 'power'],
    weights: [7, 1, 2, 0, 0, 0],
    draw: ({ nodes, node, peer, random }) => ({
      damage: { grudge: isolate(nodes, peer, random) },
      calls: restart('power', [node]),
    }),
  },
  // Nothing can repair it while it is cut off, and its requests for votes show what is left of its log.
  {
    needs: ['partition', 'power'],
    weights: [12, 0, 4, 0, 0, 0],
    draw: ({ nodes, node, random }) => ({
      damage: { grudge: isolate(nodes, node, random) },
      calls: restart('power', [node]),
      awaitsCampaign: true,
    }),
  },
  {
    needs: ['power'],
    weights: [0, 7, 0, 0, 0, 0],
    draw: ({ peer }) => ({ calls: restart('power', [peer]), victim: peer }),
  },
  {
    needs: ['power'],
    weights: [6, 1, 6, 0, 0, 4],
    draw: ({ node }) => ({ calls: restart('power', [node]) }),
  },
  { needs: ['kill'], weights: [3, 1, 3, 0, 0, 2], draw: ({ node }) => ({ calls: restart('kill', [node]) }) },
  // Only if all crash is data lost that none has synced.
  {
    needs: ['power'],
    weights: [1, 0.5, 2, 0, 0, 4],
    draw: ({ nodes }) => ({ calls: restart('power', nodes) }),
  },
  { needs: ['kill'], weights: [0, 0, 0, 0, 0, 2], draw: ({ nodes }) => ({ calls: restart('kill', nodes) }) },
  {
    needs: ['reset'],
    weights: [2, 5, 0, 0, 0, 0],
    draw: (aim) => ({ calls: resetOf(aim.node, othersOf(aim)) }),
  },
  {
    needs: ['hold'],
    weights: [5, 6, 0, 0, 0, 0],
    needsMessage: true,
    draw: ({ node }) => ({ calls: [{ f: 'hold', value: [node] }] }),
  },
];

const afterShare = 3 / 4;

export interface Occasion {
  readonly situation: string;
  readonly purpose: Purpose;
  readonly sides: readonly Trigger['when'][];
  readonly faults: readonly StormFault[];
  /** A strike with one of these is chosen if there is any. */
  readonly preferred: readonly StormFault[];
  readonly hasMessage: boolean;
}

export class StrikeChooser {
  readonly #tries = new Map<string, number>();

  /** Undefined if no strike is possible. */
  choose(occasion: Occasion, random: Random): { kind: StrikeKind; when: Trigger['when'] } | undefined {
    const { situation, purpose, sides, faults, preferred, hasMessage } = occasion;
    // Before a promise or a request, a strike does about the same as after the message that has caused it.
    const isAfter = (purpose === 'promise' || purpose === 'request') && random.next() < afterShare;
    const ownSides = isAfter && sides.includes('after') ? (['after'] as const) : sides;
    const possible = strikeKinds.flatMap((kind, number) => {
      const weight = kind.weights[purposes.indexOf(purpose)] ?? 0;
      if (weight === 0 || !kind.needs.every((fault) => faults.includes(fault))) return [];
      const allowed = kind.needsMessage ? sides.filter((when) => hasMessage && when === 'before') : ownSides;
      return allowed.map((when) => {
        const name = `${number} ${when} ${situation}`;
        return { kind, when, name, weight: weight / allowed.length / (1 + (this.#tries.get(name) ?? 0)) };
      });
    });
    const owed = possible.filter(({ kind }) => kind.needs.some((fault) => preferred.includes(fault)));
    const candidates = owed.length > 0 ? owed : possible;
    const weights = candidates.map(({ weight }) => weight ** 2);
    const chosen = candidates[pickWeighted(weights, random.next())];
    if (chosen !== undefined) this.#tries.set(chosen.name, (this.#tries.get(chosen.name) ?? 0) + 1);
    return chosen;
  }
}

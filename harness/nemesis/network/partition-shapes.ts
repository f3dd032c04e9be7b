// Turns the name of a partition shape into a grudge. Pure: the leader and the randomness are arguments.

import * as v from 'valibot';
import type { Json } from '../../../checkers/json.ts';
import type { Grudge, NodeName } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { rareCodeTarget } from '../../core/rare-code.ts';
import { preferring, triggerTarget } from '../targets.ts';
import { bridge, components, describeGrudge, halves, isolateOne, majoritiesRing, oneWay } from './grudges.ts';

export interface PlannedPartition {
  /** Empty if the cluster is too small for the shape. */
  readonly grudge: Grudge;
  /** Set if the shape cuts off one node. */
  readonly isolated?: NodeName;
  /** The random choice, or why the partition differs from the shape. */
  readonly note?: string;
}

/** `pickOne` draws a node to isolate. */
type Plan = (
  nodes: readonly NodeName[],
  random: Random,
  leader: NodeName | undefined,
  pickOne: PickOne,
) => PlannedPartition;
type PickOne = (candidates: readonly NodeName[]) => NodeName;

const isolateLeader: Plan = (nodes, _random, leader, pickOne) => {
  if (leader !== undefined)
    return { grudge: isolateOne(nodes, leader), isolated: leader, note: `the leader ${leader} is isolated` };
  const isolated = pickOne(nodes);
  const note = `no leader is known, so a random node, ${isolated}, is isolated`;
  return { grudge: isolateOne(nodes, isolated), isolated, note };
};

const isolateChosen: Plan = (nodes, _random, chosen, pickOne) => {
  const isolated = chosen ?? pickOne(nodes);
  return { grudge: isolateOne(nodes, isolated), isolated, note: `${isolated} is isolated` };
};

const shapes = {
  halves: (nodes) => ({ grudge: halves(nodes) }),
  'random-halves': (nodes, random) => ({ grudge: halves(random.shuffle(nodes)) }),
  one: isolateChosen,
  leader: isolateLeader,
  /** Isolates the leader, then its successor, and so on. */
  'each-leader': isolateLeader,
  'leader-link'(nodes, _random, leader, pickOne) {
    const near = leader ?? pickOne(nodes);
    const far = pickOne(nodes.filter((node) => node !== near));
    const who =
      leader === undefined ? `no leader is known, so a random node, ${near},` : `the leader ${near}`;
    return { grudge: components([[near], [far]]), note: `${who} loses its link to ${far}` };
  },
  'last-writer'(nodes, _random, writer, pickOne) {
    const isolated = writer ?? pickOne(nodes);
    const note =
      writer === undefined ? 'no write has been acknowledged yet, so a random node' : 'the last writer';
    return { grudge: isolateOne(nodes, isolated), isolated, note: `${note}, ${isolated}, is isolated` };
  },
  [rareCodeTarget]: isolateChosen,
  [triggerTarget]: isolateChosen,
  follower(nodes, _random, leader, pickOne) {
    const isolated = pickOne(nodes.filter((node) => node !== leader));
    return { grudge: isolateOne(nodes, isolated), isolated, note: `${isolated} is isolated` };
  },
  'majorities-ring'(nodes, random) {
    const shuffled = random.shuffle(nodes);
    const grudge = majoritiesRing(shuffled);
    if (grudge.size > 0 || nodes.length < 3) return { grudge };
    return {
      grudge: bridge(shuffled),
      note: 'a ring cuts no links on three nodes, so a bridge was used instead',
    };
  },
  bridge: (nodes, random) => ({ grudge: bridge(random.shuffle(nodes)) }),
  /** Half of the time, picks the leader if there is one; otherwise a random minority. */
  'one-way'(nodes, random, leader) {
    const direction = random.next() < 0.5 ? 'deaf' : 'mute';
    const wantsLeader = random.next() < 0.5;
    const count = 1 + random.integer(Math.max(1, Math.ceil(nodes.length / 2) - 1));
    const set = wantsLeader && leader !== undefined ? [leader] : random.shuffle(nodes).slice(0, count).sort();
    const who = set.length === 1 && set[0] === leader ? `the leader ${leader}` : set.join(', ');
    const note = `${who} ${set.length === 1 ? 'is' : 'are'} ${direction}`;
    return { grudge: oneWay(nodes, set, direction), note };
  },
} satisfies Readonly<Record<string, Plan>>;

export type ShapeName = keyof typeof shapes;
export const shapeNames = Object.keys(shapes) as ShapeName[];

const names = v.array(v.string());
/** The name of a shape, groups that are cut from each other, or for each node the nodes that it does not hear. */
const shapeSchema = v.union([v.picklist(shapeNames), v.array(names), v.record(v.string(), names)]);
export type Shape = v.InferOutput<typeof shapeSchema>;

export function parseShape(value: Json | undefined): Shape | undefined {
  const parsed = v.safeParse(shapeSchema, value);
  return parsed.success ? parsed.output : undefined;
}

export function needsLeader(shape: Shape): boolean {
  return ['leader', 'each-leader', 'leader-link', 'follower', 'one-way'].some((name) => name === shape);
}

/** Such a shape waits for an event, and isolates the node that has it. */
export function awaitsNode(shape: Shape): shape is typeof rareCodeTarget | typeof triggerTarget {
  return shape === rareCodeTarget || shape === triggerTarget;
}

/** For a shape that needs no leader, `leader` is the node to isolate. Running nodes are preferred when a node is isolated at random. */
export function planPartition(
  shape: Shape,
  nodes: readonly NodeName[],
  leader: NodeName | undefined,
  random: Random,
  isRunning: (node: NodeName) => boolean = () => true,
): PlannedPartition {
  const pickOne: PickOne = (candidates) => random.pick(preferring(isRunning, candidates));
  if (typeof shape === 'string') return shapes[shape](nodes, random, leader, pickOne);
  const grudge = Array.isArray(shape) ? components(shape) : explicitGrudge(shape, nodes);
  return { grudge, ...(grudge.size === 0 ? {} : { note: describeGrudge(grudge) }) };
}

/** Ignores names that are not nodes of this cluster. */
function explicitGrudge(
  shape: Readonly<Record<NodeName, readonly NodeName[]>>,
  nodes: readonly NodeName[],
): Grudge {
  const known = Object.entries(shape).map(([receiver, silent]) => {
    return [receiver, new Set(silent.filter((name) => name !== receiver && nodes.includes(name)))] as const;
  });
  return new Map(known.filter(([receiver, silent]) => nodes.includes(receiver) && silent.size > 0));
}

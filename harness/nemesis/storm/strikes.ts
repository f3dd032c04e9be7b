// Draws what a storm does to the two ends of a message. Each strike ends the one before it, so a majority can usually go on. Pure.

import type { Call } from '../../../checkers/history/operation.ts';
import type { Grudge, Link, NodeName } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import type { Step } from '../../core/step-watch.ts';
import { pickWeighted } from '../../generator/parallel.ts';
import { components, grudgeJson, oneWay, refuses, withoutMajority } from '../network/grudges.ts';

/** The calls that stop a node, and those that bring it back. */
const stops = {
  pause: ['pause', 'resume'],
  kill: ['kill', 'start'],
  power: ['power-off', 'power-on'],
} as const;

type Stop = keyof typeof stops;

/** A storm needs at least one of these. */
export const strikingFaults: readonly string[] = ['partition', ...Object.keys(stops)];

export interface Arsenal {
  readonly nodes: readonly NodeName[];
  readonly faults: readonly string[];
  /** The faults that the run has not injected yet. They come first, so that a short run has them all. */
  readonly unused: readonly string[];
  /** The share of strikes that also crash a node and restart it at once. */
  readonly rebootShare: number;
  /** A storm cuts the power at the first step that leaves data unsynced. Some stores always have such data. */
  readonly hasLostUnsynced: boolean;
}

/** What a strike leaves in force. */
export interface Damage {
  readonly grudge?: Grudge;
  readonly stopped?: { readonly fault: Stop; readonly node: NodeName };
  /** The nodes that the strike before this one had taken away. */
  readonly returned?: readonly NodeName[];
}

export interface Strike extends Damage {
  readonly calls: readonly Call[];
  readonly faults: readonly string[];
}

type Cut = (nodes: readonly NodeName[], step: Link, random: Random) => Grudge | undefined;

const cuts: readonly (readonly [weight: number, cut: Cut])[] = [
  [18, (nodes, { from }, random) => isolate(nodes, from, random)],
  [6, (nodes, { to }, random) => isolate(nodes, to, random)],
  [2, (_, { from, to }) => components([[from], [to]])],
  [1, (nodes, { from }) => oneWay(nodes, [from], 'deaf')],
  [1, (nodes, { from }) => oneWay(nodes, [from], 'mute')],
  [1, () => undefined],
];

const pauseShare = 1 / 10;
/** Otherwise the messages that a partition has held back arrive late. */
const resetShare = 1 / 2;
/** Only if both ends crash is data lost that neither has synced. */
const bothEndsShare = 1 / 4;

export function drawStrike(arsenal: Arsenal, before: Damage, step: Step, random: Random): Strike {
  // The end that has just returned seldom leads, and only the loss of a leader brings an election.
  const ends = before.returned?.includes(step.from) ? { from: step.to, to: step.from } : step;
  const damage = drawDamage(arsenal, ends, random);
  const change = replace(before, damage);
  const extras = [
    drawReset(arsenal, before, damage, random),
    damage.stopped ? undefined : drawReboot(arsenal, step, random),
  ].filter((extra) => extra !== undefined);
  return {
    ...change,
    returned: nodesAway(arsenal.nodes, before),
    calls: [change, ...extras].flatMap(({ calls }) => calls),
    faults: [change, ...extras].flatMap(({ faults }) => faults),
  };
}

/** Takes a minority away, and leaves the other nodes healthy and connected. */
export function drawLastStrike({ nodes, faults }: Arsenal, before: Damage, random: Random): Strike {
  // The node that was struck last is the most likely to be stuck, so the majority must need it.
  const struck = nodesAway(nodes, before);
  const node = random.pick(nodes.filter((each) => !struck.includes(each)));
  return replace(
    before,
    faults.includes('partition')
      ? { grudge: isolate(nodes, node, random) }
      : { stopped: { fault: random.pick(stopsAmong(faults)), node } },
  );
}

export function nodesAway(nodes: readonly NodeName[], { grudge, stopped }: Damage): readonly NodeName[] {
  return nodes.filter((node) => node === stopped?.node || (grudge?.get(node)?.size ?? 0) > nodes.length / 2);
}

/** Whether the damage takes a minority away, and leaves the others connected. They then owe a write. */
export function leavesMajority(nodes: readonly NodeName[], { grudge, stopped }: Damage): boolean {
  if (grudge === undefined) return stopped !== undefined;
  return grudge.size === nodes.length;
}

/** A majority owes no write while other roles can still send theirs to the minority. */
export function cutFromOtherRoles(
  { nodes, allNodes }: { readonly nodes: readonly NodeName[]; readonly allNodes: readonly NodeName[] },
  { grudge }: Damage,
): readonly Call[] {
  if (grudge === undefined || allNodes.length === nodes.length) return [];
  const minority = withoutMajority(grudge, nodes);
  return replace({}, { grudge: components([minority, allNodes.filter((node) => !minority.includes(node))]) })
    .calls;
}

/** The new damage comes first, since it must not miss its moment. */
export function replace(before: Damage, { grudge, stopped }: Damage): Strike {
  const calls: Call[] = [];
  const staysStopped = stopped !== undefined && stopped.node === before.stopped?.node;
  if (staysStopped) return { ...before, calls, faults: [] };
  if (grudge) calls.push({ f: 'start-partition', value: grudgeJson(grudge) });
  if (stopped) calls.push({ f: stops[stopped.fault][0], value: [stopped.node] });
  if (before.grudge && !grudge) calls.push({ f: 'stop-partition' });
  if (before.stopped) calls.push({ f: stops[before.stopped.fault][1], value: [before.stopped.node] });
  return {
    ...(grudge && { grudge }),
    ...(stopped && { stopped }),
    calls,
    faults: [...(grudge ? ['partition'] : []), ...(stopped ? [stopped.fault] : [])],
  };
}

/** Whether to use the fault this time. */
function draws({ faults, unused }: Arsenal, fault: string, share: number, random: Random): boolean {
  return faults.includes(fault) && (random.next() < share || unused.includes(fault));
}

function drawDamage(arsenal: Arsenal, step: Link, random: Random): Damage {
  const { nodes, faults } = arsenal;
  if (!faults.includes('partition'))
    return { stopped: { fault: pickStop(arsenal, stopsAmong(faults), random), node: step.from } };
  if (draws(arsenal, 'pause', pauseShare, random)) return { stopped: { fault: 'pause', node: step.from } };
  const weights = cuts.map(([weight]) => weight);
  const grudge = cuts[pickWeighted(weights, random.next())]?.[1](nodes, step, random);
  return grudge ? { grudge } : {};
}

/** Breaks the connections of a node whose links have just been freed, so that what was waiting on them is lost. */
function drawReset(arsenal: Arsenal, before: Damage, after: Damage, random: Random): Strike | undefined {
  const { nodes } = arsenal;
  const separates = ({ grudge }: Damage, a: NodeName, b: NodeName): boolean =>
    grudge !== undefined && (refuses(grudge, a, b) || refuses(grudge, b, a));
  const freedPeers = (node: NodeName): NodeName[] =>
    nodes.filter((peer) => separates(before, node, peer) && !separates(after, node, peer));
  const [node = ''] = nodes.toSorted((a, b) => freedPeers(b).length - freedPeers(a).length);
  if (freedPeers(node).length === 0 || !draws(arsenal, 'reset', resetShare, random)) return undefined;
  const calls = [{ f: 'start-reset', value: [[node], freedPeers(node)] }, { f: 'stop-reset' }];
  return { calls, faults: ['reset'] };
}

function drawReboot(arsenal: Arsenal, { from, to, isUnsynced }: Step, random: Random): Strike | undefined {
  const crashes = stopsAmong(arsenal.faults).filter((fault) => fault !== 'pause');
  if (crashes.length === 0) return undefined;
  const losesUnsynced = isUnsynced && crashes.includes('power') && !arsenal.hasLostUnsynced;
  const fault = losesUnsynced ? 'power' : pickStop(arsenal, crashes, random);
  if (!losesUnsynced && !draws(arsenal, fault, arsenal.rebootShare, random)) return undefined;
  const value = random.next() < bothEndsShare ? [from, to] : [from];
  return { calls: stops[fault].map((f) => ({ f, value })), faults: [fault] };
}

function stopsAmong(faults: readonly string[]): readonly Stop[] {
  return faults.filter((fault): fault is Stop => Object.hasOwn(stops, fault));
}

function pickStop({ unused }: Arsenal, choices: readonly Stop[], random: Random): Stop {
  // A power loss destroys all that a kill does, and more.
  const weighted = choices.flatMap((fault) => (fault === 'power' ? [fault, fault, fault] : fault));
  return choices.find((fault) => unused.includes(fault)) ?? random.pick(weighted);
}

/** In a cluster of five or more, other nodes may share its side. */
function isolate(nodes: readonly NodeName[], node: NodeName, random: Random): Grudge {
  const others = random.shuffle(nodes.filter((other) => other !== node));
  const companions = random.integer(Math.ceil(nodes.length / 2) - 1);
  return components([[node, ...others.slice(0, companions)], others.slice(companions)]);
}

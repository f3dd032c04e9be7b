// What triggered faults do to a node. Most actions are reported as steps of the nemesis too.

import type { Message } from '../../raft/messages.ts';
import { raftMessageOf } from '../world/network/frames.ts';
import type { World } from '../world/world.ts';
import { cut, type Direction, latestLeader } from './links.ts';
import type { FaultContext } from './registry.ts';

/** Returns a function that acts on a node, and tells whether it could. `when` describes the moment, for the trace. */
export type Action = (context: FaultContext) => (node: string, when: string) => boolean;

/** Probability of a second crash during recovery, which has to be idempotent, and the maximum time until then. */
const secondCrashProbability = 0.25;
const maxSecondCrashDelayUs = 300_000;

/** The node crashes and restarts at once. */
export const crash: Action = (context) => {
  const { world, stream } = context;
  const draws = stream.fork('again').source();
  return (node, when) => {
    // This needs a separate event, because the trigger fires while the node is in the middle of a step.
    world.time.after(0, () => {
      if (!restart(context, node, when) || draws.next() >= secondCrashProbability) return;
      world.time.after(1 + draws.integer(maxSecondCrashDelayUs), () => restart(context, node, 'again'));
    });
    return world.machine(node).state() === 'running';
  };
};

export function restart(
  { world, crash: how, happened, step }: Pick<FaultContext, 'world' | 'crash' | 'happened' | 'step'>,
  node: string,
  when: string,
): boolean {
  const machine = world.machine(node);
  if (machine.state() !== 'running' || !machine.restart(how)) return false;
  happened?.(`${node} ${how === 'kill' ? 'crashes' : 'loses power'} ${when}`);
  step?.(how === 'kill' ? 'kill' : 'power-off', [node]);
  step?.(how === 'kill' ? 'start' : 'power-on', [node]);
  return true;
}

const maxFailureMs = 200;

/**
 * The node's disk fails to sync for a while, or until the process exits. Then the machine loses
 * power.
 */
export const failSyncs: Action = ({ world, stream, happened }) => {
  const draws = stream.fork('durations').source();
  return (node) => {
    const machine = world.machine(node);
    const { disk, onUnexpectedExit } = machine;
    if (disk.syncFailure !== undefined) return false;
    disk.syncFailure = 'input/output error';
    const end = (): void => {
      if (disk.syncFailure === undefined) return;
      // A paused process learns of the failure when it resumes, and exits then.
      if (machine.state() === 'paused') {
        world.time.after(1_000 * maxFailureMs, end);
        return;
      }
      disk.syncFailure = undefined;
      machine.onUnexpectedExit = onUnexpectedExit;
      if (machine.restart('power')) happened?.(`${node} loses power after failed disk syncs`);
    };
    machine.onUnexpectedExit = () => void world.time.after(0, end);
    world.time.after(1_000 * (1 + draws.integer(maxFailureMs)), end);
    return true;
  };
};

const directions: readonly Direction[] = ['cut', 'cut', 'unheard', 'deaf'];
/** Most cuts outlast an election, so that another leader serves writes meanwhile. */
const minCutMs = 300;
const maxCutMs = 2_500;
/** Probability that the cut ends soon after another node is elected, instead of after a random time. */
const swapProbability = 0.5;
const pollIntervalUs = 20_000;

/** The node is cut off for a while, one cut at a time. */
export const cutOff: Action = ({ world, stream }) => {
  const draws = stream.fork('cuts').source();
  let isCut = false;
  return (node) => {
    if (isCut) return false;
    isCut = true;
    const heal = cut(world, [node], draws.pick(directions));
    const endUs = world.time.nowUs + 1_000 * (minCutMs + draws.next() ** 2 * (maxCutMs - minCutMs));
    const isSwap = draws.next() < swapProbability;
    const poll = (): void => {
      const isReplaced = isSwap && (latestLeader(world)?.name ?? node) !== node;
      if (!isReplaced && world.time.nowUs < endUs) {
        world.time.after(pollIntervalUs, poll);
        return;
      }
      heal();
      isCut = false;
      // A new connection works at once; an old one would first wait for a retransmission.
      for (const { name } of world.machines) if (name !== node) world.network.reset(node, name);
    };
    poll();
    return true;
  };
};

/** Message kinds that are delayed together, with a description. */
const messageGroups: readonly (readonly [what: string, kinds: readonly Message['kind'][]])[] = [
  ['votes', ['vote']],
  ['votes and vote requests', ['vote', 'request-vote']],
  ['pre-votes', ['pre-voted']],
  ['acknowledgements', ['appended', 'refused']],
  ['log entries', ['append']],
  ['snapshots', ['install', 'installed']],
  ['read index messages', ['ask-read', 'read-at']],
];

/**
 * Delays messages of one kind, so that all others overtake them: votes of past elections, acknowledgements of replaced entries,
 * outdated snapshots. Often the given node is cut off meanwhile.
 */
export const delayKind: Action = (context) => {
  const { stream, happened } = context;
  const { network, time }: World = context.world;
  const draws = stream.fork('late').source();
  const cutNode = cutOff(context);
  return (node, when) => {
    if (network.adversary !== undefined) return false;
    const [what, delayedKinds] = draws.pick(messageGroups);
    const probability = 0.3 + 0.6 * draws.next();
    const maxDelayMs = 50 + draws.integer(1_450);
    happened?.(`from now on ${what} are delayed by up to ${maxDelayMs} ms`);
    network.adversary = (_link, frame) => {
      const kind = raftMessageOf(frame)?.kind;
      if (kind === undefined || !delayedKinds.includes(kind) || draws.next() >= probability) return 'pass';
      return { delayUs: 1 + draws.integer(maxDelayMs * 1_000) };
    };
    if (draws.next() < 0.5) cutNode(node, when);
    time.after(1_000 * (400 + draws.integer(2_100)), () => {
      network.adversary = undefined;
    });
    return true;
  };
};

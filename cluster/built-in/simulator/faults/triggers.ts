// Moments at which a triggered fault may act. Most of them are skipped, so that the cluster makes progress in between.

import type { Message } from '../../raft/messages.ts';
import type { Machine } from '../world/machine.ts';
import { raftMessageOf } from '../world/network/frames.ts';
import type { FaultContext } from './registry.ts';

/** Calls `act` with the affected node and a description of the moment. */
export type Trigger = (context: FaultContext, act: (node: string, when: string) => void) => void;

/** The cluster is set up before this time. */
const warmUpUs = 800_000;

/** Returns a function that draws the next pause: one to three times `pauseMs`, in microseconds. */
function pauses({ stream, pauseMs }: FaultContext): () => number {
  const draws = stream.fork('pauses').source();
  return () => Math.round(pauseMs * 1_000 * (1 + 2 * draws.next()));
}

/**
 * Returns a function that decides whether a fault acts at the current event. After a pause, it acts
 * on each event with the given probability, so that it does not always hit the first one.
 */
function pacer(context: FaultContext, probability: number): () => boolean {
  const { world, stream, untilUs } = context;
  const draws = stream.fork('events').source();
  const pauseUs = pauses(context);
  let dueUs = warmUpUs + pauseUs();
  return () => {
    const { nowUs } = world.time;
    if (nowUs < dueUs || nowUs > untilUs || draws.next() > probability) return false;
    dueUs = nowUs + pauseUs();
    return true;
  };
}

/**
 * Fires after a node has sent a matching message. `receiverProbability` is the chance that the
 * fault hits the receiver instead of the sender.
 */
export function onSend(
  what: string,
  matches: (message: Message) => boolean,
  probability = 1 / 3,
  receiverProbability = 0,
): Trigger {
  return (context, act) => {
    const isDue = pacer(context, probability);
    const sides = context.stream.fork('sides').source();
    context.world.network.observe(({ from, to }, frame, phase) => {
      if (phase !== 'sent') return;
      const message = raftMessageOf(frame);
      if (message === undefined || !matches(message) || !isDue()) return;
      act(sides.next() < receiverProbability ? to : from, `after sending ${what} to ${to}`);
    });
  };
}

/** Fires between two disk operations of a node. */
export const onDiskOperation: Trigger = (context, act) => {
  const isDue = pacer(context, 1 / 3);
  for (const { name, disk } of context.world.machines) {
    const before = disk.onMoment;
    disk.onMoment = (moment, path) => {
      before(moment, path);
      if (isDue()) act(name, `during a disk operation (${moment} ${path})`);
    };
  }
};

/**
 * Fires up to `withinMs` after a leader's term or applied index, as chosen by `numberOf`, has
 * increased.
 */
function leaderAdvances(
  what: string,
  { probability, withinMs }: { readonly probability: number; readonly withinMs: number },
  numberOf: (replica: NonNullable<NonNullable<Machine['watched']>['replica']>) => number,
): Trigger {
  return (context, act) => {
    const { world, stream } = context;
    const isDue = pacer(context, probability);
    const delays = stream.fork('delays').source();
    const seen = new Map<string, number>();
    world.observe(({ name, watched }) => {
      const replica = watched?.replica;
      if (replica?.role !== 'leader') return;
      const number = numberOf(replica);
      if (number === seen.get(name)) return;
      seen.set(name, number);
      if (isDue()) world.time.after(Math.round(delays.next() * withinMs * 1_000), () => act(name, what));
    });
  };
}

/**
 * Fires when some followers have heard from a new leader and others have not (figure 8 of the Raft
 * paper).
 */
export const onElection = leaderAdvances(
  'after its election',
  { probability: 0.6, withinMs: 40 },
  ({ raft }) => raft.term,
);

/** The client may get the acknowledgement before the fault acts. */
export const onCommit = leaderAdvances(
  'after a commit',
  { probability: 0.2, withinMs: 3 },
  ({ applied }) => applied,
);

/** Fires at random times, on a random eligible node. */
export function atRandomTimes(isEligible: (machine: Machine) => boolean = () => true): Trigger {
  return (context, act) => {
    const { world, stream, untilUs } = context;
    const pauseUs = pauses(context);
    const choices = stream.fork('nodes').source();
    const next = (fromUs: number): void => {
      world.time.at(fromUs + pauseUs(), () => {
        if (world.time.nowUs > untilUs) return;
        const nodes = world.machines.filter(
          (machine) => machine.state() === 'running' && isEligible(machine),
        );
        const machine = nodes[choices.integer(Math.max(1, nodes.length))];
        if (machine !== undefined) act(machine.name, 'at a random time');
        next(world.time.nowUs);
      });
    };
    next(warmUpUs);
  };
}

/** Deposed leaders are eligible too, until they step down. */
export const onRandomLeader: Trigger = atRandomTimes(({ watched }) => watched?.replica?.role === 'leader');

// Faults for systems that shard keys across Raft groups: moving shards, a group leaving and rejoining, and stopping a
// group. They test whether operations are lost or duplicated during a move, and whether the other groups stay available.

import { roleTraitsOf } from '../../core/system-roles.ts';
import { commandTraits } from '../../facts/fault-traits.ts';
import { runningNodes } from '../choose-nodes.ts';
import type { FaultContext, FaultType } from '../fault-context.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { type Details, skipped } from '../outcomes.ts';
import { commandFault, runAdminCommand } from './command-fault.ts';

const traits = {
  ...commandTraits(({ shards }) => shards !== undefined, 'the built-in register with --groups 4'),
  minNodes: 1,
  effect: 'other',
} as const;

const moveShard: FaultType = commandFault(
  {
    name: 'move-shard',
    about: 'moves a shard to another Raft group and back (--groups 4)',
    ...traits,
    band: { name: 'moved shard', from: ['move-shard'], to: ['return-shard'], colour: '#BFD8F5' },
  },
  (context) => {
    const { shards } = roleTraitsOf(context.system);
    let last: { readonly shard: number; readonly from: number } | undefined;
    async function move(shard: number, to: number, signal: AbortSignal) {
      return moveShards(context, 'move-shard', { shard, to }, signal, [[shard, to]]);
    }
    return (
      shards && {
        async inject(_, random, signal) {
          const shard = random.integer(shards.count);
          const from = shard % shards.groups;
          last = { shard, from };
          return move(shard, (from + 1 + random.integer(shards.groups - 1)) % shards.groups, signal);
        },
        settle: async (signal) =>
          last === undefined ? skipped('no shard was moved') : move(last.shard, last.from, signal),
      }
    );
  },
);

const leaveGroup: FaultType = commandFault(
  {
    name: 'leave-group',
    about: 'removes a Raft group, so that the others take over its shards, then adds it back (--groups 4)',
    ...traits,
    band: { name: 'group left', from: ['leave-group'], to: ['join-group'], colour: '#F5D8BF' },
  },
  (context) => {
    const { shards } = roleTraitsOf(context.system);
    if (shards === undefined) return undefined;
    const { count, groups } = shards;
    let last: number | undefined;
    /** Moves every shard to its assigned group, because another fault may have moved some. */
    function arrange(f: string, group: number, groupOf: (shard: number) => number, signal: AbortSignal) {
      const moves = Array.from({ length: count }, (_, shard) => [shard, groupOf(shard)] as const);
      return moveShards(context, f, { group }, signal, moves);
    }
    return {
      async inject(_, random, signal) {
        const group = random.integer(groups);
        last = group;
        const others = Array.from({ length: groups }, (__, other) => other).filter(
          (other) => other !== group,
        );
        const successor = (shard: number) => others[Math.floor(shard / groups) % others.length] ?? group;
        const groupOf = (shard: number) => (shard % groups === group ? successor(shard) : shard % groups);
        return arrange('leave-group', group, groupOf, signal);
      },
      settle: async (signal) =>
        last === undefined
          ? skipped('no group has been removed')
          : arrange('join-group', last, (shard) => shard % groups, signal),
    };
  },
);

const stopGroup: FaultType = commandFault(
  {
    name: 'stop-group',
    about: 'stops a Raft group on all nodes while the others keep serving, then restarts it (--groups 4)',
    ...traits,
    band: { name: 'stopped group', from: ['stop-group'], to: ['start-group'], colour: '#D9B3C9' },
  },
  (context) => {
    const { shards } = roleTraitsOf(context.system);
    if (shards === undefined) return undefined;
    /** Every group that was ever stopped, since a replica may have missed the restart while its node was paused. */
    const everStopped = new Set<number>();
    const start = async (signal: AbortSignal) => {
      if (everStopped.size === 0) return skipped('no group was stopped');
      return runAdminCommand(
        context,
        'start-group',
        { groups: [...everStopped] },
        signal,
        async (timeoutSignal) => {
          for (const group of everStopped) {
            await Promise.all(runningNodes(context).map((node) => shards.start(group, node, timeoutSignal)));
            shards.stopped.delete(group);
          }
        },
      );
    };
    return {
      async inject(_, random, signal) {
        const running = runningNodes(context);
        // The group would stay available if a majority of its replicas could not be stopped.
        if (2 * running.length <= context.environment.nodes.length)
          return skipped(`only ${running.length} nodes are running`);
        const group = random.integer(shards.groups);
        everStopped.add(group);
        shards.stopped.add(group);
        return runAdminCommand(context, 'stop-group', { group }, signal, async (timeoutSignal) => {
          await Promise.all(running.map((node) => shards.stop(group, node, timeoutSignal)));
        });
      },
      settle: start,
      restore: () => start(new AbortController().signal),
    };
  },
);

/** In healing order, since shards can only move between running groups. */
export const groupFaults: readonly FaultType[] = [stopGroup, moveShard, leaveGroup];

async function moveShards(
  context: FaultContext,
  f: string,
  evidence: Details,
  signal: AbortSignal,
  moves: readonly (readonly [shard: number, to: number])[],
): Promise<FaultOutcome> {
  const { shards } = roleTraitsOf(context.system);
  const running = runningNodes(context);
  if (shards === undefined || running.length === 0) return skipped('no node is running');
  const [stopped] = shards.stopped;
  if (stopped !== undefined) return skipped(`group ${stopped} is stopped`, evidence);
  return runAdminCommand(context, f, evidence, signal, async (timeoutSignal) => {
    await Promise.all(moves.map(([shard, to]) => shards.move(shard, to, running, timeoutSignal)));
  });
}

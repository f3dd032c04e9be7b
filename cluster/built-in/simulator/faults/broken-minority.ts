// After all faults are healed, a minority of the nodes may stay broken for the rest of the run, because liveness must not
// depend on them.

import type { Stream } from '../../../../harness/core/random.ts';
import type { World } from '../world/world.ts';
import { cutPermanently, latestLeader } from './links.ts';
import type { FaultContext } from './registry.ts';

/**
 * `any`: each node outside a random majority is cut off, down, paused or healthy. `deaf leader`:
 * the leader sends messages but receives none.
 */
export type Minority = 'any' | 'deaf leader';

const fates = { cut: 'is cut off', unheard: 'reaches no other node', dead: 'is down', paused: 'is paused' };

/** Breaks a minority now, and returns its nodes: none if not every node is a voter, since a majority may then be smaller. */
export function breakMinority(
  world: World,
  stream: Stream,
  which: Minority,
  { happened, step }: Pick<FaultContext, 'happened' | 'step'> = {},
): ReadonlySet<string> {
  const leader = latestLeader(world);
  const { voters = [], outgoing } = leader?.watched?.replica?.raft.membership ?? {};
  if (leader === undefined || outgoing !== undefined || voters.length < world.machines.length)
    return new Set();
  if (which === 'deaf leader') {
    happened?.(`from now on ${leader.name} receives nothing`);
    cutPermanently(world, leader.name, 'deaf');
    return new Set([leader.name]);
  }
  const draws = stream.source();
  const broken = new Set<string>();
  for (const name of draws.shuffle(voters).slice(Math.floor(voters.length / 2) + 1)) {
    const fate = draws.pick(['well', 'cut', 'unheard', 'dead', 'paused'] as const);
    if (fate === 'well') continue;
    broken.add(name);
    happened?.(`from now on ${name} ${fates[fate]}`);
    const machine = world.machine(name);
    if (fate === 'cut' || fate === 'unheard') cutPermanently(world, name, fate);
    else {
      step?.(fate === 'dead' ? 'kill' : 'pause', [name]);
      if (fate === 'dead' && machine.state() !== 'dead') machine.kill();
      if (fate === 'paused' && machine.state() === 'running') machine.pause();
    }
  }
  return broken;
}

/** A leader must carry on if the target of a leadership transfer does not respond (thesis §3.10). */
export function handOverTo(
  broken: ReadonlySet<string>,
  world: World,
  { happened }: Pick<FaultContext, 'happened'>,
): void {
  const leader = latestLeader(world);
  const [to] = broken;
  if (leader === undefined || to === undefined || broken.has(leader.name)) return;
  happened?.(`${leader.name} is asked to transfer leadership to ${to}`);
  // No request of a client has this ticket.
  leader.watched?.replica?.submit({ kind: 'transfer', ticket: -1, to });
}

// Membership changes, one after the other (§6). In the end, all nodes are voters again.

import type { World } from '../world/world.ts';
import type { Action } from './actions.ts';
import { cut, latestLeader } from './links.ts';

const timeoutMs = 1_000;
/** Interval between attempts to make all nodes voters again. */
const retryIntervalUs = 100_000;
/**
 * The probability and duration of cutting off the leader and a few other nodes, which are then
 * requested as the only voters.
 */
const splitProbability = 0.5;
const splitMs = [400, 1_500] as const;

/**
 * Asks a leader for a new set of voters, and sometimes for a second set while the first may still
 * be pending.
 */
export const changeVoters: Action = ({ world, stream, untilUs, happened }) => {
  const draws = stream.fork('voters').source();
  const all = world.machines.map(({ name }) => name);
  const randomVoters = (): readonly string[] =>
    draws.shuffle(all).slice(0, Math.min(all.length, 2 + draws.integer(all.length - 1)));
  world.time.at(untilUs + 1, () => restoreVoters(world, all));
  let isSplit = false;
  return (node) => {
    let voters = randomVoters();
    if (!isSplit && draws.next() < splitProbability) {
      const others = draws.shuffle(all.filter((name) => name !== node));
      voters = [node, ...others.slice(0, 1 + draws.integer(Math.floor(all.length / 2)))];
      isSplit = true;
      const heal = cut(world, voters);
      world.time.after(1_000 * (splitMs[0] + draws.next() * (splitMs[1] - splitMs[0])), () => {
        heal();
        isSplit = false;
      });
    }
    happened?.(`the leader ${node} is asked to change the voters to ${voters.join(', ')}`);
    askForVoters(world, node, voters);
    if (draws.next() < 0.4) askForVoters(world, node, randomVoters());
    return true;
  };
};

function restoreVoters(world: World, all: readonly string[]): void {
  const leader = latestLeader(world);
  const { voters = [], outgoing } = leader?.watched?.replica?.membership ?? {};
  const isDone = outgoing === undefined && all.every((name) => voters.includes(name));
  if (leader !== undefined && !isDone) askForVoters(world, leader.name, all);
  world.time.after(retryIntervalUs, () => restoreVoters(world, all));
}

/** Adds nodes that are not members yet as learners first. The node may be down, or refuse. */
function askForVoters(world: World, node: string, voters: readonly string[]): void {
  const membership = world.machine(node).watched?.replica?.membership;
  const known = membership === undefined ? [] : [...membership.voters, ...membership.learners];
  const timeout = new AbortController();
  world.time.after(timeoutMs * 1_000, () => timeout.abort());
  const ask = async (): Promise<void> => {
    const connection = await world.network.openHttp(world.address(node, 'client'), timeout.signal);
    const post = (body: object) =>
      connection.attempt({ method: 'POST', path: '/membership', body: JSON.stringify(body) }, timeout.signal);
    for (const add of voters.filter((voter) => !known.includes(voter))) {
      const { host, port } = world.address(add, 'peer');
      await post({ add, address: `${host}:${port}` });
    }
    await post({ voters });
    void connection.close();
  };
  ask().catch(() => {});
}

// Host-level faults, for clusters in which several nodes share a host.

import type { FaultContext } from './fault-context.ts';
import type { Injection } from './fault-schedule.ts';

/**
 * Injections that each hit all nodes on one host. They are shuffled, with those that preserve a quorum first, and there are
 * none if all nodes share one host. Put them before other injections, since every run starts with the first. With `links`,
 * the host is partitioned from the others.
 */
export function hostInjections(
  { environment, stream }: Pick<FaultContext, 'environment' | 'stream'>,
  f: string,
  what: 'nodes' | 'links',
): readonly Injection[] {
  const { nodes } = environment;
  const hosts = [...new Set(nodes.flatMap(({ host }) => host ?? []))];
  if (hosts.length < 2) return [];
  const random = stream.fork('hosts').fork(f).source();
  const injections = random.shuffle(hosts).map((each): Injection => {
    const inside = nodes.filter(({ host }) => host === each).map(({ name }) => name);
    if (what === 'links') {
      const outside = nodes.filter(({ host }) => host !== each).map(({ name }) => name);
      return { call: { f, value: [inside, outside] }, weight: 4 / hosts.length };
    }
    const breaksQuorum = 2 * inside.length >= nodes.length;
    return { call: { f, value: inside }, weight: breaksQuorum ? 1 : 4, breaksQuorum };
  });
  return injections.sort((a, b) => Number(a.breaksQuorum ?? false) - Number(b.breaksQuorum ?? false));
}

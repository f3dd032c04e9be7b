// The network between the nodes: a link for each ordered pair of nodes, a proxy for each pair and port, and probes.

import type { Server } from 'node:net';
import type { Address, NodeName, Link as Pair, PortName } from '../../../core/environment.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import type { LinkAge } from '../../../core/link-use.ts';
import { linkName, linksOf } from '../../../core/links.ts';
import { Stream } from '../../../core/random.ts';
import type { AskOf, ClusterAddresses, ProbeResult } from '../agent-protocol.ts';
import { type FreePorts, loopback } from './free-ports.ts';
import { Link } from './link.ts';
import { Prober } from './link-prober.ts';
import { linkProxy } from './link-proxy.ts';
import type { TrafficRecorder } from './traffic-recorder.ts';

export type Network = Awaited<ReturnType<typeof createNetwork>>;

export async function createNetwork(
  nodes: readonly NodeName[],
  ports: readonly PortName[],
  seed: number,
  freePorts: FreePorts,
  recorder: TrafficRecorder,
) {
  const listen = async (server: Server) => ({ host: loopback, port: await freePorts.listen(server) });
  const pairs = linksOf(nodes);
  const stream = Stream.of(seed).fork('links');
  const links = new Map(
    pairs.map((pair) => [linkName(pair), new Link(pair.from, pair.to, stream.fork(linkName(pair)).source())]),
  );
  const linkOf = (from: NodeName, to: NodeName): Link => {
    const link = links.get(linkName({ from, to }));
    if (link === undefined) throw new EnvironmentError(`there is no link ${linkName({ from, to })}`);
    return link;
  };
  const prober = new Prober();
  const direct: Record<NodeName, Record<PortName, Address>> = {};
  const peers: Record<NodeName, Record<NodeName, Record<PortName, Address>>> = {};
  const echoes = new Map<NodeName, Address>();
  const probeProxies = new Map<Link, Address>();
  for (const node of nodes) {
    echoes.set(node, await listen(prober.echoServer()));
    const own: Record<PortName, Address> = {};
    for (const port of ports) own[port] = { host: loopback, port: await freePorts.find() };
    direct[node] = own;
  }
  for (const { from, to } of pairs) {
    const [forward, back] = [linkOf(from, to), linkOf(to, from)];
    probeProxies.set(forward, await listen(linkProxy(echoes.get(to) as Address, forward, back, 'probes')));
    const proxies: Record<PortName, Address> = {};
    for (const [port, target] of Object.entries(direct[to] ?? {}))
      proxies[port] = await listen(linkProxy(target, forward, back, 'system', recorder));
    peers[from] = { ...peers[from], [to]: proxies };
  }
  return {
    addresses: { direct, peers } satisfies ClusterAddresses,
    /** Returns the links that the system was using before. */
    setRules(rules: AskOf<'set-rules'>['rules']): Pair[] {
      const nowMs = performance.now();
      const inUse = [...links.values()].filter(({ use }) => use.isInUse(nowMs));
      for (const { from, to, rule } of rules) linkOf(from, to).rule = rule ?? undefined;
      return inUse.map(({ from, to }) => ({ from, to }));
    },
    linkAges(): LinkAge[] {
      const nowMs = performance.now();
      return [...links.values()]
        .map(({ from, to, use }) => ({ from, to, ageMs: use.ageMs(nowMs) }))
        .filter(({ ageMs }) => ageMs < Infinity);
    },
    /** Called before the node's process starts. */
    restart(node: NodeName): void {
      for (const { from, to, use } of links.values()) if (from === node || to === node) use.restart();
    },
    /** Probes all these links at the same time. */
    probe: ({ links: probed, timeoutMs, payloadBytes }: AskOf<'probe'>): Promise<ProbeResult[]> =>
      Promise.all(
        probed.map((pair) => {
          const proxy = probeProxies.get(linkOf(pair.from, pair.to)) as Address;
          const addresses = { proxy, direct: echoes.get(pair.to) as Address };
          return prober.probe(pair, addresses, { timeoutMs, payloadBytes });
        }),
      ),
  };
}

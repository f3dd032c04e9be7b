// Creates the network of the nodes: a bridge for each run. On several engines it is an overlay of their Swarm, which has only IPv4.

import type { NodeSoftware } from '../../harness/core/environment.ts';
import type { Engine } from './engine.ts';
import { forwardsIpv6 } from './ipv6-forwarding.ts';

interface NetworkOptions {
  readonly name: string;
  /** The run's mark, from which the private IPv6 prefix is derived. */
  readonly run: string;
  /** If the nodes have containers of their own, those say whether they need IPv6. */
  readonly containers: NodeSoftware['containers'];
  /** The helpers' image. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
}

/**
 * Returns the network's name. If this process runs in a container on one of the engines, that container joins the network
 * too.
 */
export async function makeNetwork(
  [first, ...others]: readonly [Engine, ...Engine[]],
  options: NetworkOptions,
): Promise<string> {
  const name = await (others.length === 0 ? createBridge : createOverlay)(first, options);
  for (const engine of [first, ...others]) {
    const { ownContainer } = engine;
    if (ownContainer === undefined) continue;
    await engine.attempt(
      "connect this container to the nodes' network (not needed if it is started with --network host)",
      (docker) => docker.getNetwork(name).connect({ Container: ownContainer.networkOf }),
    );
  }
  return name;
}

/** Other engines of the Swarm see it when a container there joins it. */
async function createOverlay(engine: Engine, { name, labels }: NetworkOptions): Promise<string> {
  await engine.attempt(`create the network ${name}`, (docker) =>
    docker.createNetwork({ Name: name, Driver: 'overlay', Attachable: true, Labels: { ...labels } }),
  );
  return name;
}

/**
 * For a network with IPv6, the engine turns on its host's IPv6 forwarding for good. The host then ignores router advertisements, and
 * loses the default route that it had from them (moby/moby#43466). So nodes get IPv6 only on request, or if the host already forwards it.
 */
async function createBridge(
  engine: Engine,
  { name, run, labels, containers, image }: NetworkOptions,
): Promise<string> {
  const base = {
    Name: name,
    Driver: 'bridge',
    CheckDuplicate: true,
    Labels: { ...labels },
  };
  const create = (more: object) =>
    engine.attempt(`create the network ${name}`, (docker) => docker.createNetwork({ ...base, ...more }));
  const ipv6 = {
    EnableIPv6: true,
    IPAM: { Driver: 'default', Config: [{ Subnet: uniqueLocalPrefix(run) }] },
  };
  if (containers !== undefined) {
    await create(Object.values(containers).some(({ needsIpv6 }) => needsIpv6) ? ipv6 : {});
  } else if (await forwardsIpv6(engine, image, labels)) {
    // The engine itself may still be unable to set up IPv6.
    await create(ipv6).catch(() => create({}));
  } else {
    await create({});
  }
  return name;
}

/** A unique local prefix of RFC 4193: fd and 40 random bits. */
function uniqueLocalPrefix(run: string): string {
  const digits = run.slice(0, 10).padEnd(10, '0');
  return `fd${digits.slice(0, 2)}:${digits.slice(2, 6)}:${digits.slice(6, 10)}::/64`;
}

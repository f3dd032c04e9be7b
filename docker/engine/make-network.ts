// Creates the network of the nodes: a bridge for each run, with IPv4, and with IPv6 if the engine supports it. On several engines it is
// an overlay of their Swarm.

import type { Engine } from './engine.ts';

interface NetworkOptions {
  readonly name: string;
  /** The run's mark, from which the private IPv6 prefix is derived. */
  readonly run: string;
  /** Set for services that expect a Compose network, which has no IPv6. */
  readonly isIpv4Only?: boolean;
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

async function createBridge(
  engine: Engine,
  { name, run, labels, isIpv4Only }: NetworkOptions,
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
  // The engine may have no IPv6.
  await (isIpv4Only === true ? create({}) : create(ipv6).catch(() => create({})));
  return name;
}

/** A unique local prefix of RFC 4193: fd and 40 random bits. */
function uniqueLocalPrefix(run: string): string {
  const digits = run.slice(0, 10).padEnd(10, '0');
  return `fd${digits.slice(0, 2)}:${digits.slice(2, 6)}:${digits.slice(6, 10)}::/64`;
}

// Chooses how clients reach running containers: at the containers' own addresses, or else through published ports. A route counts only
// if the containers' helpers see its connections arrive.

import type { Address, Node } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { acceptsConnections } from '../../harness/core/process/accepts-connections.ts';
import { all } from '../../harness/core/settle-all.ts';
import { probePort } from '../../harness/network/helper/protocol.ts';
import { destinationOf } from '../../harness/network/links/destination.ts';
import type { Engine } from '../engine/engine.ts';
import type { JoinedHelper } from './joined-helper.ts';
import { addressesOn, type Target } from './target.ts';

/** Where the controller and its clients reach a port of a container. */
export type ClientRoute = (target: Target, port: number) => Address;

/** A node that serves clients. */
interface Server extends Pick<Node, 'listen'> {
  readonly target: Target;
  readonly helper: JoinedHelper;
}

const acceptTimeoutMs = 3_000;

/** Throws EnvironmentError if no route leads to all servers. */
export async function findClientRoute(
  { host }: Engine,
  servers: readonly Server[],
  network: string,
): Promise<ClientRoute> {
  const direct: ClientRoute = (target, port) => ({ host: addressesOn(target, network).v4, port });
  // On the helper's port, so that another store at the same address is not disturbed.
  const destinations = await all(servers, ({ target, helper }) =>
    destinationOf(direct(target, probePort), helper, probePort),
  );
  const isRouted = destinations.every((destination) => destination === 'node');
  const silent = isRouted ? await silentServers(servers, direct) : undefined;
  if (silent?.length === 0) return direct;

  const published: ClientRoute = (target, port) => ({ host, port: target.publishedPorts.get(port) ?? 0 });
  const problems = await all(servers, (server) => whyNotPublished(server, published));
  const problem = problems.find((text) => text !== undefined);
  if (problem === undefined) return published;
  throw new EnvironmentError(silent === undefined ? problem : nothingResponds(silent));
}

async function silentServers(servers: readonly Server[], route: ClientRoute): Promise<readonly Server[]> {
  const accepts = await all(servers, (server) => {
    const address = route(server.target, portOf(server));
    return acceptsConnections(address, AbortSignal.timeout(acceptTimeoutMs)).catch(() => false);
  });
  return servers.filter((_, i) => !accepts[i]);
}

async function whyNotPublished(server: Server, route: ClientRoute): Promise<string | undefined> {
  const { target, helper } = server;
  const port = portOf(server);
  const address = route(target, port);
  const start = `clients cannot reach port ${port} of ${target.container}`;
  const where = `${address.host}:${address.port}`;
  if (address.port === 0)
    return `${start}, because this machine has no route to the container, and the port is not published; publish it, or name another with --client-port`;
  switch (await destinationOf(address, helper, port)) {
    case 'node':
      return undefined;
    case 'nowhere':
      return `${start}, because nothing responds at ${where}; publish the port on that address and let it through any firewall, or forward it if you reach the engine through a tunnel`;
    case 'elsewhere':
      return `${start}, because connections to ${where} do not arrive there; stop any other server at that address, and check that the store listens on port ${port}`;
  }
}

function nothingResponds(servers: readonly Server[]): string {
  const names = servers.map(({ target }) => target.container).join(', ');
  const ports = [...new Set(servers.map(portOf))].join(' or ');
  return `nothing responds on port ${ports} of ${names}; specify the store's nodes with --nodes and their port with --client-port`;
}

function portOf(server: Server): number {
  return server.listen('client').port;
}

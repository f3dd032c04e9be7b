// Gives one run of a test program addresses of its own, which forward to the nodes, to see whether it connects to any.

import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import type { NodeAddress } from './action-fields.ts';
import type { RunAddresses } from './node-addresses.ts';

const loopback = '127.0.0.1';
const lingerMs = 1_000;

export class ProgramRelays implements Disposable {
  /** A node has accepted one of the program's connections. */
  hasConnected = false;
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();

  /** The same nodes, at the addresses of their relays. */
  async open({ node, nodes, roles }: RunAddresses): Promise<RunAddresses> {
    const relays = new Map<string, NodeAddress>();
    for (const each of [node, ...nodes])
      if (!relays.has(each.name) && hasKnownPort(each)) relays.set(each.name, await this.#listen(each));
    const relayed = (each: NodeAddress): NodeAddress => relays.get(each.name) ?? each;
    const all = ([first, ...others]: RunAddresses['nodes']): RunAddresses['nodes'] => [
      relayed(first),
      ...others.map(relayed),
    ];
    return {
      node: relayed(node),
      nodes: all(nodes),
      roles: Object.fromEntries(Object.entries(roles).map(([role, members]) => [role, all(members)])),
    };
  }

  async #listen(target: NodeAddress): Promise<NodeAddress> {
    const server = createServer({ allowHalfOpen: true, noDelay: true }, (near) =>
      this.#forward(near, target),
    );
    this.#servers.push(server);
    await once(server.listen(0, loopback), 'listening');
    const { port } = server.address() as AddressInfo;
    const client = `${loopback}:${port}`;
    return { name: target.name, host: loopback, port, client, url: `http://${client}` };
  }

  #forward(near: Socket, { host, port }: NodeAddress): void {
    const far = connect({ host, port, allowHalfOpen: true, noDelay: true }, () => {
      this.hasConnected = true;
    });
    near.pipe(far).pipe(near);
    near.on('error', () => far.destroy());
    // A plain close would look like the end of a reply.
    far.on('error', () => near.destroyed || near.resetAndDestroy());
    this.#sockets.add(near).add(far);
  }

  [Symbol.dispose](): void {
    for (const server of this.#servers) server.close();
    // What the program sent last must still arrive.
    for (const socket of this.#sockets)
      socket
        .end()
        .unref()
        .setTimeout(lingerMs, () => socket.destroy());
  }
}

function hasKnownPort(address: NodeAddress): boolean {
  try {
    return address.port > 0;
  } catch {
    return false;
  }
}

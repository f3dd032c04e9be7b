// A node as an adapter's functions see it.

import type { Address, Node } from '../../../harness/core/environment.ts';
import { EnvironmentError } from '../../../harness/core/errors.ts';
import { addMark } from '../../../harness/run-directory/node-marks.ts';
import type { StoreNode, StorePorts } from '../adapter.ts';
import { localhostPortIn } from './localhost-ports.ts';

export interface StartFacts extends Pick<StoreNode, 'isNew' | 'rejoins' | 'version' | 'settings' | 'role'> {
  readonly roles: ReadonlyMap<string, readonly Node[]>;
  /** Whether a node has left the cluster. */
  readonly isAbsent: (node: Node) => boolean;
  readonly hasLocalhostPorts?: boolean;
  /** Comes first in `peers`. */
  readonly firstPeer?: Node;
}

export function storeNode(
  node: Node,
  nodes: readonly Node[],
  ports: readonly string[],
  { isAbsent, roles, firstPeer, hasLocalhostPorts = false, ...start }: StartFacts,
): StoreNode {
  const { host, port } = node.endpoint('client');
  const isOther = ({ name }: { readonly name: string }) => name !== node.name;
  const asPeer = ({ name }: Node) => ({ ...addresses(ports, (port) => node.peer(name, port)), name });
  return {
    name: node.name,
    node: node.name,
    number: nodes.indexOf(node) + 1,
    host,
    port,
    url: `http://${host}:${port}`,
    ports: addresses(ports, (name) => node.endpoint(name)),
    // Computed lazily, because a cluster that is already running does not provide these.
    get listen() {
      return addresses(ports, (name) => node.listen(name));
    },
    get advertise() {
      return addresses(ports, (name) => node.peer(node.name, name));
    },
    get nodes() {
      return nodes.filter((other) => other === node || !isAbsent(other)).map(asPeer);
    },
    get allNodes() {
      return nodes.map(asPeer);
    },
    get peers() {
      const isFirst = ({ name }: { readonly name: string }) => Number(name === firstPeer?.name);
      return this.nodes.filter(isOther).toSorted((a, b) => isFirst(b) - isFirst(a));
    },
    get roles() {
      return Object.fromEntries([...roles].map(([role, members]) => [role, members.map(asPeer)]));
    },
    reach(address) {
      const known = (roles.size === 0 ? nodes : [...roles.values()].flat()).flatMap((other) =>
        ports.map((name) => ({ other, name })),
      );
      const found = known.find(({ other, name }) => {
        const own = node.peer(other.name, name);
        return textOf(own) === address || (hasLocalhostPorts && localhostPortIn(address) === own.port);
      });
      if (found === undefined) throw new Error(`no node is listening on ${address}`);
      const endpoint = found.other.endpoint(found.name);
      return { ...endpoint, url: `http://${textOf(endpoint)}` };
    },
    data: node.dataDirectory,
    ...start,
    // Adapters written in JavaScript may pass any value.
    mark: (text: unknown) => addMark(node, String(text)),
    async run(argv, timeoutMs) {
      if (node.run === undefined) {
        throw new EnvironmentError(`${node.name}: this environment cannot run commands on the node`, {
          node: node.name,
        });
      }
      return node.run({ argv }, timeoutMs);
    },
  };
}

function addresses(ports: readonly string[], of: (port: string) => Address): StorePorts {
  return Object.fromEntries(ports.map((name) => [name, textOf(of(name))])) as StorePorts;
}

function textOf({ host, port }: Address): string {
  return `${host}:${port}`;
}

// Checks that the helper is in a node's network namespace, since it must never change the host's.

import { canonical } from './address-family.ts';

export interface NetworkInterface {
  readonly name: string;
  /** Engines create bridges on the host. */
  readonly isBridge: boolean;
  readonly addresses: readonly string[];
}

export interface OwnAddresses {
  readonly v4: string;
  readonly v6?: string;
}

/** Why this is not the network of the node with these addresses; undefined if it is. */
export function notOwnNamespace(
  interfaces: readonly NetworkInterface[],
  expected: OwnAddresses,
): string | undefined {
  const hosts = interfaces.find(
    ({ name, isBridge }) => isBridge || /^(docker|br-|veth|virbr|cni|flannel|podman)/.test(name),
  );
  if (hosts !== undefined) {
    return `this is a host's network, not a node's: it has the interface ${hosts.name}; nothing was changed`;
  }
  const all = interfaces.flatMap(({ addresses }) => addresses).map(canonical);
  const missing = [expected.v4, expected.v6].find(
    (address) => address !== undefined && !all.includes(canonical(address)),
  );
  if (missing !== undefined) {
    return `this is not the network of the node at ${missing}: it has ${all.join(', ')}; nothing was changed`;
  }
  return undefined;
}

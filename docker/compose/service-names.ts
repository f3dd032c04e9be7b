// Where each name leads for each service, as under Compose. A run has one network, so a node gets every name that leads to it from
// anywhere, and each service is told which of those to ignore.

import { type ComposeConfig, nodesOfService, type ServiceConfig } from './compose-config.ts';
import { extraHostsOf, staticAddressesOf } from './service-network.ts';

/** The nodes that each name leads to. Names are in lower case. */
type NameTable = Map<string, readonly string[]>;

export type NamesByNode = Readonly<Record<string, readonly string[]>>;

interface ServiceNames {
  /** The further names of the service's own nodes. */
  readonly aliases: NamesByNode;
  /** The names of each node that do not lead there from this service. */
  readonly hiddenNames: NamesByNode;
}

export function namesOfService(name: string, service: ServiceConfig, config: ComposeConfig): ServiceNames {
  const services = Object.entries(config.services ?? {});
  const table = tableOf(service, config);
  const entries = services.flatMap(([, other]) => [...tableOf(other, config)]);
  const namesOf = (node: string): readonly string[] =>
    entries.flatMap(([each, owners]) => (owners.includes(node) ? each : []));
  const hiddenOf = (node: string): readonly string[] => {
    // A replica's own name, such as `app-1`, is Faultline's, and yields only to a name of the project.
    const own = table.has(node.toLowerCase()) ? [node.toLowerCase()] : [];
    return [...own, ...namesOf(node)].filter((each) => !table.get(each)?.includes(node));
  };
  const allNodes = services.flatMap((entry) => nodesOfService(...entry));
  return {
    aliases: byNode(nodesOfService(name, service), (node) => namesOf(node).filter((each) => each !== node)),
    hiddenNames: byNode(allNodes, hiddenOf),
  };
}

function byNode(nodes: readonly string[], namesOf: (node: string) => readonly string[]): NamesByNode {
  const entries = nodes.map((node) => [node, [...new Set(namesOf(node))]] as const);
  return Object.fromEntries(entries.filter(([, names]) => names.length > 0));
}

function tableOf(service: ServiceConfig, config: ComposeConfig): NameTable {
  const [, host = ''] = service.network_mode?.split('service:') ?? [];
  const networks = networksOf(config.services?.[host] ?? service, config);
  // The first network that knows a name answers for it.
  const table = new Map(networks.flatMap((network) => [...namesOn(network, config)]).toReversed());
  for (const link of service.links ?? []) {
    const [linked = '', alias = linked] = link.toLowerCase().split(':');
    // A link leads to one replica.
    const nodes = table.get(linked)?.slice(-1) ?? [];
    table.set(alias, nodes);
    for (const name of [`${linked}-1`, `${config.name}-${linked}-1`]) table.getOrInsert(name, nodes);
  }
  // The run assigns its own addresses, so an `extra_hosts` entry for a service's static address becomes a name of that service.
  for (const { name, address } of extraHostsOf(service))
    for (const [owner, other] of Object.entries(config.services ?? {}))
      if (staticAddressesOf(other).includes(address))
        table.set(name.toLowerCase(), nodesOfService(owner, other));
  // With `dns_search: corp`, `db` finds `db.corp` unless that name is taken. The simulator has no search list.
  for (const suffix of (service.dns_search ?? []).map((domain) => `.${domain.toLowerCase()}`))
    for (const [name, nodes] of new Map(table))
      if (name.endsWith(suffix)) table.getOrInsert(name.slice(0, -suffix.length), nodes);
  return table;
}

/** The engine's names for them, in the order in which it asks them: internal networks last, and otherwise alphabetically. */
function networksOf(
  { networks = { default: null } }: ServiceConfig,
  config: ComposeConfig,
): readonly string[] {
  const rank = (key: string): number => Number(config.networks?.[key]?.internal === true);
  return Object.keys(networks)
    .toSorted((a, b) => rank(a) - rank(b) || (engineName(a, config) < engineName(b, config) ? -1 : 1))
    .map((key) => engineName(key, config));
}

function engineName(key: string, { networks }: ComposeConfig): string {
  return networks?.[key]?.name ?? key;
}

/** Each name also resolves with the network's name as its domain. */
function namesOn(network: string, config: ComposeConfig): NameTable {
  const table: NameTable = new Map();
  for (const [name, service] of Object.entries(config.services ?? {})) {
    const { networks = { default: null }, container_name: containerName, hostname = name } = service;
    const joined = Object.entries(networks).find(([key]) => engineName(key, config) === network);
    if (joined === undefined) continue;
    for (const [i, node] of nodesOfService(name, service).entries()) {
      const container = containerName ?? `${config.name}-${name}-${i + 1}`;
      const names = [name, container, hostname, ...(joined[1]?.aliases ?? [])];
      for (const each of new Set(
        names.flatMap((short) => [short, `${short}.${network}`]).map((text) => text.toLowerCase()),
      ))
        table.set(each, [...(table.get(each) ?? []), node]);
    }
  }
  return table;
}

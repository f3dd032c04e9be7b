// The names of a service on the run's one network, and the names that it can resolve.

import type { NodeContainer } from '../../harness/core/images/node-container.ts';
import { type ComposeConfig, nodesOfService, type ServiceConfig } from './compose-config.ts';

type NetworkSettings = Pick<
  NodeContainer,
  'aliases' | 'extraHosts' | 'dnsSearch' | 'isInternal' | 'needsIpv6'
>;

export function networkOf(name: string, service: ServiceConfig, config: ComposeConfig): NetworkSettings {
  const services = Object.values(config.services ?? {});
  const nodes = nodesOfService(name, service);
  const names = namesOf(name, service, services);
  const aliases = [...new Set([...names, ...searchedNames(names, config)])];
  const replaced = services.flatMap(staticAddressesOf);
  const extraHosts = extraHostsOf(service).filter(({ address }) => !replaced.includes(address));
  return {
    aliases: aliases.filter((alias) => !nodes.includes(alias)),
    ...(extraHosts.length > 0 && { extraHosts }),
    ...(service.dns_search && { dnsSearch: service.dns_search }),
    ...(isInternal(service, config) && { isInternal: true }),
    ...(needsIpv6(service, config) && { needsIpv6: true }),
  };
}

export function staticAddressesOf({ networks = {} }: ServiceConfig): readonly string[] {
  return Object.values(networks).flatMap((network) => network?.ipv4_address ?? []);
}

/** The run assigns its own addresses, so an `extra_hosts` entry for a service's static address becomes a name of that service. */
function namesOf(
  name: string,
  service: ServiceConfig,
  services: readonly ServiceConfig[],
): readonly string[] {
  const links = services.flatMap((other) => other.links ?? []).map((link) => link.split(':'));
  const hosts = services
    .flatMap(extraHostsOf)
    .filter(({ address }) => staticAddressesOf(service).includes(address));
  return [
    name,
    service.container_name ?? [],
    service.hostname ?? [],
    Object.values(service.networks ?? {}).flatMap((network) => network?.aliases ?? []),
    links.flatMap(([linked, alias]) => (linked === name ? (alias ?? []) : [])),
    hosts.map((host) => host.name),
  ].flat();
}

/** With `dns_search: corp`, `db` finds `db.corp` unless that name is taken. The simulator has no search list, so it needs an alias. */
function searchedNames(names: readonly string[], { services = {} }: ComposeConfig): readonly string[] {
  const all = Object.values(services);
  const taken = Object.entries(services).flatMap(([name, service]) => namesOf(name, service, all));
  return all
    .flatMap((service) => service.dns_search ?? [])
    .flatMap((domain) =>
      names.flatMap((name) => (name.endsWith(`.${domain}`) ? name.slice(0, -domain.length - 1) : [])),
    )
    .filter((name) => !taken.includes(name));
}

function extraHostsOf({ extra_hosts: hosts = [] }: ServiceConfig): NonNullable<NodeContainer['extraHosts']> {
  const lines: readonly string[] = Array.isArray(hosts)
    ? hosts
    : Object.entries(hosts).map((entry) => entry.join('='));
  return lines.map((line) => line.split(/[=:](.*)/)).map(([name = '', address = '']) => ({ name, address }));
}

/** One ordinary network is enough for a route out. */
function isInternal({ networks = {} }: ServiceConfig, config: ComposeConfig): boolean {
  const names = Object.keys(networks);
  return names.length > 0 && names.every((name) => config.networks?.[name]?.internal === true);
}

function needsIpv6({ networks = {} }: ServiceConfig, config: ComposeConfig): boolean {
  return Object.keys(networks).some((name) => config.networks?.[name]?.enable_ipv6 === true);
}

// A service's settings on the run's one network.

import type { NodeContainer } from '../../harness/core/images/node-container.ts';
import { type ComposeConfig, type ServiceConfig } from './compose-config.ts';

type NetworkSettings = Pick<NodeContainer, 'extraHosts' | 'dnsSearch' | 'isInternal' | 'needsIpv6'>;

export function networkOf(service: ServiceConfig, config: ComposeConfig): NetworkSettings {
  const replaced = Object.values(config.services ?? {}).flatMap(staticAddressesOf);
  const extraHosts = extraHostsOf(service).filter(({ address }) => !replaced.includes(address));
  return {
    ...(extraHosts.length > 0 && { extraHosts }),
    ...(service.dns_search && { dnsSearch: service.dns_search }),
    ...(isInternal(service, config) && { isInternal: true }),
    ...(needsIpv6(service, config) && { needsIpv6: true }),
  };
}

export function staticAddressesOf({ networks = {} }: ServiceConfig): readonly string[] {
  return Object.values(networks).flatMap((network) => network?.ipv4_address ?? []);
}

export function extraHostsOf({
  extra_hosts: hosts = [],
}: ServiceConfig): NonNullable<NodeContainer['extraHosts']> {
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

// The firewall rules of a node as input for `iptables-restore --noflush`. The kernel applies it as a whole or not at all. It
// replaces the content of Faultline's chain and changes no other.

import { type InboundRule, probePort, type Rules } from '../helper/protocol.ts';
import { type Family, ofFamily } from './address-family.ts';

export const chain = 'FAULTLINE';

export interface FirewallPlan {
  readonly restore: string;
  /** For each rule of the chain, the name under which its packets are counted. */
  readonly counts: readonly (string | undefined)[];
}

interface ChainRule {
  readonly spec: string;
  readonly counts?: string;
}

export function firewallPlan(
  { inbound, clientsCut, counted }: Omit<Rules, 'outbound'>,
  family: Family,
  /** The port that probes use. */
  port = probePort,
): FirewallPlan {
  const counting = counted.flatMap(({ name, fromAddresses }) =>
    ofFamily(fromAddresses, family).flatMap((address) => countingRules(address, name, port)),
  );
  const fromNodes = inbound.flatMap(({ name, fromAddresses, rule }) =>
    ofFamily(fromAddresses, family).map(
      (address): ChainRule => ({ spec: `-s ${address} ${verdict(rule)}`, counts: name }),
    ),
  );
  const clients = clientsCut === null ? [] : onlyNodes(clientsCut, family);
  const rules = [...counting, ...fromNodes, ...clients];
  const all = rules.length === 0 || family === 'v4' ? rules : [...neighbours, ...rules];
  const lines = all.map(({ spec }) => `-A ${chain} ${spec}`);
  return {
    restore: `${['*filter', `:${chain} - [0:0]`, ...lines, 'COMMIT'].join('\n')}\n`,
    counts: all.map(({ counts }) => counts),
  };
}

/** The counter for probe packets within `name`. */
export function probesOf(name: string): string {
  return `probes of ${name}`;
}

/**
 * These rules only count. Probes are counted separately, since a single rule for "neither from this port nor to it" does not work:
 * iptables-nft treats two negated conditions as "not both".
 */
function countingRules(address: string, name: string, port: number): readonly ChainRule[] {
  const spec = `-s ${address} -p`;
  return [
    { spec: `${spec} tcp`, counts: name },
    { spec: `${spec} udp`, counts: name },
    { spec: `${spec} tcp -m tcp --dport ${port}`, counts: probesOf(name) },
    { spec: `${spec} tcp -m tcp --sport ${port}`, counts: probesOf(name) },
    // Probes by UDP use this port at both ends.
    { spec: `${spec} udp -m udp --dport ${port}`, counts: probesOf(name) },
  ];
}

/**
 * IPv6 resolves hardware addresses with packets that pass the firewall; IPv4 does it below the firewall. If these packets were dropped in
 * one direction, the other direction would fail too.
 */
const neighbours: readonly ChainRule[] = ['neighbour-solicitation', 'neighbour-advertisement'].map(
  (type) => ({
    spec: `-p ipv6-icmp -m icmp6 --icmpv6-type ${type} -j RETURN`,
  }),
);

/**
 * A reset does not apply to packets that open or reset a connection. So an attempt to connect ends with a reset instead of a refusal, and
 * the other end learns of it too.
 */
export function verdict(rule: InboundRule): string {
  switch (rule.kind) {
    case 'drop':
      return '-j DROP';
    case 'reset':
      return '-p tcp -m tcp --tcp-flags SYN,RST NONE -j REJECT --reject-with tcp-reset';
    case 'loss':
      return `-m statistic --mode random --probability ${rule.share.toFixed(10)} -j DROP`;
  }
}

function onlyNodes(
  { name, nodeAddresses }: NonNullable<Rules['clientsCut']>,
  family: Family,
): readonly ChainRule[] {
  return [
    { spec: '-i lo -j RETURN' },
    ...ofFamily(nodeAddresses, family).map((address) => ({ spec: `-s ${address} -j RETURN` })),
    { spec: '-j DROP', counts: name },
  ];
}

/** Parses the listing of the chain (`-v -x -n -L`). Undefined if its rules do not match the plan. */
export function packetsByName(
  listing: string,
  counts: FirewallPlan['counts'],
): Map<string, number> | undefined {
  const rows = listing
    .split('\n')
    .slice(2)
    .filter((row) => row.trim() !== '');
  if (rows.length !== counts.length) return undefined;
  const packets = new Map<string, number>();
  for (const [i, row] of rows.entries()) {
    const name = counts[i];
    if (name === undefined) continue;
    packets.set(name, (packets.get(name) ?? 0) + Number.parseInt(row, 10));
  }
  return packets;
}

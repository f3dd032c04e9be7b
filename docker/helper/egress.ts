// Keeps a node from reaching anything but the run's other nodes. Docker's internal networks cannot do that job: they publish no
// ports for the clients, and still reach the host. The rules last as long as the node's network namespace, so no heal removes them.

import { createSocket } from 'node:dgram';
import { getServers } from 'node:dns';
import { once } from 'node:events';
import { type Family, ofFamily } from '../../harness/network/firewall/address-family.ts';
import { runCommand } from '../../harness/network/firewall/run-command.ts';
import { emptyResolverAddress } from '../../harness/network/helper/protocol.ts';
import { asksForAddress, dnsHeaderBytes, noSuchName } from './dns-messages.ts';

/** Peer discovery uses these, and they stay on the run's bridge. */
const multicast = { v4: ['224.0.0.0/4', '255.255.255.255'], v6: ['ff02::/16'] };

const refusal = '-p tcp -j REJECT --reject-with tcp-reset';

/**
 * `programs` has the iptables binary for each of the node's address families. Returns a function that tells whether a connection or a
 * lookup has been refused since. Throws if a rule cannot be set.
 */
export async function blockEgress(
  programs: ReadonlyMap<Family, string>,
  peers: readonly string[],
): Promise<() => Promise<boolean>> {
  let hasRefusedName = false;
  for (const [family, program] of programs) {
    const rules = egressRules(family, peers).map((rule) => `-A OUTPUT ${rule}`);
    const input = ['*filter', ...rules, 'COMMIT', ''].join('\n');
    const { ok, reason } = await runCommand(`${program}-restore`, ['-w', '5', '--noflush'], { input });
    if (!ok)
      throw new Error(
        `cannot block the routes out of the run's network: ${program}-restore: ${reason}; to run with those routes, add egress: true to the adapter`,
      );
    if (family === 'v4')
      await startEmptyResolver(program, (query) => {
        hasRefusedName ||= asksForAddress(query);
      });
  }
  return async () =>
    hasRefusedName || (await Promise.all([...programs.values()].map(hasRefusedConnection))).includes(true);
}

async function hasRefusedConnection(iptables: string): Promise<boolean> {
  const { stdout } = await runCommand(`${iptables}-save`, ['--counters', '--table', 'filter']);
  return stdout.split('\n').some((line) => line.endsWith(`-A OUTPUT ${refusal}`) && !line.startsWith('[0:'));
}

function egressRules(family: Family, peers: readonly string[]): readonly string[] {
  const neighborDiscovery = family === 'v6' ? ['neighbour-solicitation', 'neighbour-advertisement'] : [];
  const allowed = [
    '-o lo',
    // Replies to clients. No connection can be opened without a SYN.
    '-p tcp ! --syn',
    ...[...ofFamily(peers, family), ...multicast[family]].map((address) => `-d ${address}`),
    // The engine's resolver, which Podman runs on the gateway.
    ...ofFamily(getServers().slice(0, 1), family).map((address) => `-d ${address} -p udp --dport 53`),
    ...neighborDiscovery.map((type) => `-p icmpv6 --icmpv6-type ${type}`),
  ];
  return [...allowed.map((match) => `${match} -j ACCEPT`), refusal, '-j DROP'];
}

/** Docker forwards the names that it does not know here. Without an answer, each such lookup would take 10 s to fail. */
async function startEmptyResolver(iptables: string, onQuery: (query: Buffer) => void): Promise<void> {
  const socket = createSocket('udp4', (query, { port, address }) => {
    if (query.length < dnsHeaderBytes) return;
    onQuery(query);
    socket.send(noSuchName(query), port, address, () => {});
  });
  // Port 53 stays free for the node.
  await once(socket.bind(0, emptyResolverAddress), 'listening');
  const destination = `${emptyResolverAddress}:${socket.address().port}`;
  const rule = `-w 5 -t nat -A OUTPUT -d ${emptyResolverAddress} -p udp --dport 53 -j DNAT --to-destination ${destination}`;
  const { ok, reason } = await runCommand(iptables, rule.split(' '));
  if (!ok) process.stderr.write(`lookups of outside names will time out: ${reason}\n`);
}

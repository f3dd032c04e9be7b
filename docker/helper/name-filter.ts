// Leaves stopped services, and those on a project's other networks, out of a node's DNS answers. The engine cannot do that, because a
// service's names belong to its helper, which keeps running on the run's one network. So the node's queries
// are redirected here, and passed on to the engine's resolver.

import { createSocket, type RemoteInfo } from 'node:dgram';
import { getServers } from 'node:dns';
import { once } from 'node:events';
import { runCommand } from '../../harness/network/firewall/run-command.ts';
import { emptyResolverAddress } from '../../harness/network/helper/protocol.ts';
import { askedName, dnsHeaderBytes, withoutAddresses } from './dns-messages.ts';

const idCount = 2 ** 16;

/** `hidden` returns the addresses to leave out for a name. Lasts as long as the helper. Throws if the queries cannot be redirected. */
export async function startNameFilter(
  iptables: string,
  hidden: (name: string) => readonly string[],
): Promise<void> {
  const [resolver = ''] = getServers();
  const [clients, upstream] = [createSocket('udp4'), createSocket('udp4')];
  // Clients may use the same ID, so each query is passed on under a new one.
  const pending = new Map<number, { readonly id: number; readonly client: RemoteInfo }>();
  let lastId = 0;
  clients.on('message', (query, client) => {
    if (query.length < dnsHeaderBytes) return;
    lastId = (lastId + 1) % idCount;
    pending.set(lastId, { id: query.readUInt16BE(0), client });
    query.writeUInt16BE(lastId, 0);
    upstream.send(query, 53, resolver, () => {});
  });
  upstream.on('message', (reply) => {
    const query = reply.length < dnsHeaderBytes ? undefined : pending.get(reply.readUInt16BE(0));
    if (query === undefined) return;
    pending.delete(reply.readUInt16BE(0));
    reply.writeUInt16BE(query.id, 0);
    clients.send(
      withoutAddresses(reply, hidden(askedName(reply))),
      query.client.port,
      query.client.address,
      () => {},
    );
  });
  await once(clients.bind(0, emptyResolverAddress), 'listening');
  await once(upstream.bind(0), 'listening');
  const match = `-d ${resolver} -p udp --dport 53 ! --sport ${upstream.address().port}`;
  const destination = `${emptyResolverAddress}:${clients.address().port}`;
  const rule = `-w 5 -t nat -I OUTPUT ${match} -j DNAT --to-destination ${destination}`;
  const { ok, reason } = await runCommand(iptables, rule.split(' '));
  if (!ok) throw new Error(reason);
}

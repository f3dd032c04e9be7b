// PostgreSQL with Patroni failover, which elects the primary through its own Raft log. Clients use only the primary.

import type { Socket } from 'node:net';
import type { Store } from '../../adapter/adapter.ts';
import { open, postgres, query, tables, withPrograms } from '../postgres/postgres.ts';

interface Member {
  readonly state: string;
  readonly role: string;
}

/** `sync`: a write is acknowledged once a standby has it, and only such a standby becomes the primary. */
export function patroni({ sync = false } = {}): Store<Socket> {
  const server = postgres();
  // Patroni sets the servers up.
  delete server.setUp;
  delete server.join;
  delete server.prepare;
  return {
    ...server,
    name: sync ? 'patroni-sync' : 'patroni',
    packages: ['postgresql-15', 'patroni', 'python3-pysyncobj'],
    debian: 12,
    ports: ['api'],
    usualPorts: { ...server.usualPorts, api: 8008 },
    files({ data, listen, advertise, peers, name }) {
      const settings = {
        scope: 'registers',
        name,
        restapi: { listen: listen['api'], connect_address: advertise['api'] },
        raft: {
          data_dir: `${data}/raft`,
          bind_addr: listen.peer,
          self_addr: advertise.peer,
          partner_addrs: peers.map(({ peer }) => peer),
        },
        bootstrap: {
          // The shortest that Patroni allows.
          dcs: {
            ttl: 20,
            loop_wait: 1,
            retry_timeout: 3,
            synchronous_mode: sync,
            postgresql: { use_pg_rewind: true, parameters: { wal_log_hints: 'on' } },
          },
          initdb: ['no-sync'],
          post_init: `psql --file=${data}/tables.sql`,
        },
        postgresql: {
          listen: listen.client,
          connect_address: advertise.client,
          data_dir: `${data}/db`,
          pgpass: `${data}/passwords`,
          pg_hba: ['local all all trust', 'host all all all trust', 'host replication all all trust'],
          authentication: {
            superuser: { username: 'test', password: 'test' },
            replication: { username: 'copy', password: 'copy' },
          },
          parameters: { unix_socket_directories: data },
        },
      };
      return { 'patroni.yml': JSON.stringify(settings, null, 2), 'tables.sql': `${tables.join(';\n')};\n` };
    },
    start: ({ data }) => withPrograms('patroni', `${data}/patroni.yml`),
    isComplete: async ({ ports, nodes }, signal) => {
      const reply = await fetch(`http://${ports['api']}/cluster`, { signal });
      const { members = [] } = (await reply.json()) as { readonly members?: readonly Member[] };
      const isUp = members.filter(({ state }) => /running|streaming/.test(state)).length === nodes.length;
      // Until there is a synchronous standby, the primary acknowledges what only it has.
      return isUp && (!sync || members.some(({ role }) => role === 'sync_standby'));
    },
    leads: async ({ ports }, signal) => (await fetch(`http://${ports['api']}/primary`, { signal })).ok,
    clientsFollowLeader: true,

    async connect(node, signal) {
      const socket = await open(node.host, node.port, signal);
      const [isStandby] = await query(socket, 'select pg_is_in_recovery()');
      if (isStandby === 'f') return socket;
      socket.destroy();
      throw new Error('the node is not the primary');
    },
    definite: [...(server.definite ?? []), 'no primary'],
  };
}

export default patroni();

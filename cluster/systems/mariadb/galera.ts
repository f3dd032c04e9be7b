// MariaDB with Galera replication. A transaction runs on one server, and at commit all servers reject it if another
// transaction changed the same rows first.

import type { Socket } from 'node:net';
import type { Store } from '../../adapter/adapter.ts';
import { installCommand, mariadb, open, query } from './mariadb.ts';

/** A joining server gets a copy of the redo log, which has 96 MiB by default. */
const smallLog = 'innodb-log-file-size=4M';

/** `strict`: reads wait until the server has caught up, and snapshots are protected on the same server as well. */
export function galera({ strict = false } = {}): Store<Socket> {
  const server = mariadb();
  return {
    ...server,
    name: strict ? 'galera-strict' : 'galera',
    ports: ['changes', 'copy'],
    // Galera's documentation has recommended 0, because other servers have each transaction too.
    ...(!strict && { settings: { flushLogAtCommit: [1, 0] } }),
    files({ data, listen, advertise, peers, settings }) {
      const [host, port] = listen.client.split(':');
      return {
        'my.cnf': `
          [mysqld]
          datadir=${data}/db
          socket=${data}/socket
          bind-address=${host}
          port=${port}
          skip-grant-tables
          binlog-format=ROW
          innodb-autoinc-lock-mode=2
          innodb-flush-log-at-trx-commit=${strict ? 1 : settings['flushLogAtCommit']}
          ${smallLog}
          innodb-snapshot-isolation=${strict ? 'ON' : 'OFF'}
          wsrep-sync-wait=${strict ? 15 : 0}
          wsrep-on=ON
          wsrep-provider=/usr/lib/galera/libgalera_smm.so
          wsrep-cluster-address=gcomm://${peers.map((node) => node.peer).join(',')}
          wsrep-node-address=${advertise.peer.split(':')[0]}
          wsrep-sst-receive-address=${advertise['copy']}
          wsrep-provider-options="gcache.size=8M;gmcast.listen_addr=tcp://${listen.peer};ist.recv_addr=${advertise['changes']}"
          `.replaceAll(/^ +/gm, ''),
      };
    },
    setUp: ({ run, data }) => run([...installCommand(data), `--${smallLog}`], 60_000),
    // The first server sends its files.
    join: ({ run, data }) => run(['mkdir', `${data}/db`]),
    start({ data, isNew, number }) {
      const settings = `--defaults-file=${data}/my.cnf`;
      if (isNew) return ['mariadbd', settings, ...(number === 1 ? ['--wsrep-new-cluster'] : [])];
      // After a crash, Galera has to be told the last transaction that the server has kept.
      return ['sh', '-c', 'exec mariadbd "$1" $(galera_recovery "$1")', 'sh', settings];
    },
    async isComplete({ host, port, nodes }, signal) {
      const socket = await open(host, port, signal);
      const status = Object.fromEntries(await query(socket, "show status like 'wsrep_%'"));
      socket.destroy();
      return (
        status['wsrep_cluster_size'] === String(nodes.length) &&
        status['wsrep_local_state_comment'] === 'Synced'
      );
    },
    // The server is not a part of the majority.
    definite: [...(server.definite ?? []), 1047],
  };
}

// The systems under test by name.

import { UsageError } from '../../harness/core/errors.ts';
import type { System } from '../../harness/core/system.ts';
import { primaryBackupSystem } from '../primary-backup/primary-backup-system.ts';
import type { Consistency } from '../server/request.ts';
import type { Store } from './custom-store/custom-store.ts';
import { storeSystem } from './custom-store/custom-store-system.ts';
import { dqlite } from './dqlite/dqlite.ts';
import type { EtcdOptions } from './etcd/etcd.ts';
import { etcdSystem } from './etcd/etcd-system.ts';
import { galera } from './mariadb/galera.ts';
import { mariadb } from './mariadb/mariadb.ts';
import { nats } from './nats/nats.ts';
import { ovsdb } from './ovsdb/ovsdb.ts';
import { patroni } from './patroni/patroni.ts';
import { postgres } from './postgres/postgres.ts';
import { rabbitmq } from './rabbitmq/rabbitmq.ts';
import { redis } from './redis/redis.ts';
import { redisSentinel } from './redis-sentinel/redis-sentinel.ts';
import { registerSystem } from './register/register-system.ts';
import { tarantool } from './tarantool/tarantool.ts';
import { zookeeper } from './zookeeper/zookeeper.ts';

export interface SystemOptions {
  /** A deliberate bug, by its name in mutants/catalogue.ts. Only Faultline's register has mutants. */
  readonly mutant?: string;
  /** The keys are divided among so many Raft groups. Only Faultline's register has groups. */
  readonly groups?: number;
}

export interface SystemEntry {
  readonly name: string;
  readonly about: string;
  /** The number of nodes: the default and the limits. */
  readonly nodes: { readonly usual: number; readonly least: number; readonly most: number };
  /** The program is part of this package, so it also runs in the simulator. */
  readonly isOurs: boolean;
  /** The source of a system that is written as users write theirs, as for `programPath`. */
  readonly file?: string;
  /** Throws UsageError for an option that the system does not have. */
  make(options: SystemOptions): System;
}

const anySize = { usual: 5, least: 1, most: 15 };
const one = { usual: 1, least: 1, most: 1 };

export const systems: readonly SystemEntry[] = [
  {
    name: 'register',
    about: 'our own register on Raft; linearizable, unless it is a mutant',
    nodes: anySize,
    isOurs: true,
    make: registerSystem,
  },
  registerWith(
    'lease',
    'the same with reads by lease; linearizable as long as clocks run at nearly the same rate',
  ),
  registerWith('stale', 'the same with reads that any node answers from its own state; not linearizable'),
  {
    ...withoutMutants(
      'primary-backup',
      'the same without consensus, a primary and its backups; loses acknowledged writes when its primary fails',
      anySize,
      primaryBackupSystem,
    ),
    isOurs: true,
  },
  {
    ...withoutMutants(
      'register-sharded',
      'the same with its keys divided among 4 Raft groups on the same nodes; the fault move-shard moves them',
      anySize,
      () => registerSystem({ groups: 4 }),
    ),
    isOurs: true,
  },
  fromFile(
    'dqlite',
    'dqlite, SQLite replicated with Raft; not linearizable, since a deposed leader answers reads',
    dqlite,
  ),
  etcdWith('etcd', 'etcd; linearizable, but watches of 3.4.23 lose events', {
    objects: ['register', 'set', 'kv'],
  }),
  etcdWith(
    'etcd-serializable',
    'etcd with reads that any member answers from its own state; not linearizable under a partition',
    { objects: ['register', 'set'], serializable: true },
  ),
  fromFile(
    'zookeeper',
    'ZooKeeper; not linearizable, since any server answers reads from its own state',
    zookeeper,
  ),
  variant(
    'zookeeper-sync',
    'ZooKeeper with a sync before each read; stale reads need two leaders at a time, which is rare',
    () => zookeeper({ syncsReads: true }),
  ),
  etcdWith(
    'etcd-lock',
    'locks with a lease in etcd; two clients hold one when the first cannot renew its lease',
    { objects: ['lock', 'fencing'] },
  ),
  etcdWith('etcd-lock-forever', 'the same without a lease; one holder at a time', {
    objects: ['lock', 'fencing'],
    expires: false,
  }),
  etcdWith('etcd-txn', 'transactions in etcd that write only if their keys are unchanged', {
    objects: ['append', 'wr'],
  }),
  etcdWith('etcd-txn-snapshots', 'the same without comparing keys that are only read; allows write skew', {
    objects: ['append', 'wr'],
    comparesReads: false,
  }),
  fromFile(
    'mariadb',
    'one MariaDB server without innodb_snapshot_isolation, as by default before 11.6.2; loses transfers that read balances without locks',
    mariadb,
    one,
  ),
  variant(
    'mariadb-snapshots',
    'the same with innodb_snapshot_isolation, which refuses such transfers',
    () => mariadb({ snapshots: true }),
    one,
  ),
  variant(
    'mariadb-locks',
    'the same with locks on what a transfer reads; keeps the total',
    () => mariadb({ locks: true }),
    one,
  ),
  variant(
    'galera',
    'MariaDB replicated by Galera; loses transfers on one server, and other servers answer reads late',
    galera,
  ),
  variant('galera-strict', 'the same with wsrep_sync_wait and innodb_snapshot_isolation', () =>
    galera({ strict: true }),
  ),
  fromFile(
    'nats',
    'NATS JetStream; its key-value buckets are not linearizable, since any replica answers reads',
    nats,
  ),
  fromFile(
    'ovsdb',
    'OVSDB, the database of Open vSwitch; not linearizable, since any server answers reads from its own copy',
    ovsdb,
  ),
  variant('ovsdb-leader', 'the same with clients that use only the leader', () => ovsdb({ atLeader: true })),
  fromFile(
    'postgres',
    'PostgreSQL, a primary and its standbys; not linearizable, since standbys answer reads from their own copies',
    postgres,
  ),
  ...(['repeatable read', 'serializable'] as const).map((isolation) =>
    variant(
      `postgres-${isolation.replace(' ', '-')}`,
      `the same with transactions at the level ${isolation}; by default it is read committed`,
      () => postgres({ isolation }),
    ),
  ),
  variant(
    'patroni',
    'PostgreSQL with failover by Patroni; loses acknowledged writes when its primary fails',
    () => patroni(),
    { ...anySize, least: 3 },
  ),
  variant(
    'patroni-sync',
    'the same with synchronous replication; loses none',
    () => patroni({ sync: true }),
    { ...anySize, least: 3 },
  ),
  fromFile('rabbitmq', 'RabbitMQ 3 with mirrored queues; loses messages when a partition heals', rabbitmq),
  variant('rabbitmq-quorum', 'RabbitMQ with quorum queues; loses nothing', () =>
    rabbitmq({ isQuorum: true }),
  ),
  fromFile(
    'redis',
    'one Redis server that syncs every write; linearizable, unless the power fails soon after a kill',
    redis,
    one,
  ),
  variant(
    'redis-everysec',
    'the same with a sync each second; loses acknowledged writes when the power fails',
    () => redis({ fsync: 'everysec' }),
    one,
  ),
  {
    ...variant(
      'redis-multi',
      'an earlier name of redis, for transactions',
      () => ({ ...redis(), name: 'redis-multi' }),
      one,
    ),
    file: 'cluster/systems/redis/redis.ts',
  },
  fromFile(
    'redis-sentinel',
    'Redis with asynchronous replication and failover by Sentinel; loses acknowledged writes when its primary fails',
    redisSentinel,
    // With fewer sentinels there is no majority to replace a lost primary.
    { ...anySize, least: 3 },
  ),
  fromFile(
    'tarantool',
    'Tarantool, a primary and its replicas; not linearizable, since replicas answer reads late',
    tarantool,
  ),
  variant('tarantool-sync', 'the same with writes that wait for a majority', () => tarantool({ sync: true })),
];

export function systemNamed(name: string): SystemEntry | undefined {
  return systems.find((system) => system.name === name);
}

/** Faultline's register with another consistency of reads. */
function registerWith(reads: Consistency, about: string): SystemEntry {
  const entry = withoutMutants(`register-${reads}`, about, anySize, () => registerSystem({ reads }));
  return { ...entry, isOurs: true };
}

function etcdWith(name: string, about: string, options: EtcdOptions): SystemEntry {
  const entry = withoutMutants(name, about, anySize, () => etcdSystem({ name, ...options }));
  return { ...entry, file: 'cluster/systems/etcd/etcd.ts' };
}

/** `cluster/systems/NAME/NAME.ts`, which `faultline init NAME` copies. */
function fromFile<Connection>(...described: Parameters<typeof variant<Connection>>): SystemEntry {
  const [name] = described;
  return { ...variant(...described), file: `cluster/systems/${name}/${name}.ts` };
}

function variant<Connection>(
  name: string,
  about: string,
  make: () => Store<Connection>,
  nodes = anySize,
): SystemEntry {
  return withoutMutants(name, about, nodes, () => storeSystem(make()));
}

function withoutMutants(
  name: string,
  about: string,
  nodes: SystemEntry['nodes'],
  make: () => System,
): SystemEntry {
  return {
    name,
    about,
    nodes,
    isOurs: false,
    make({ mutant, groups }) {
      if (mutant !== undefined)
        throw new UsageError(`--mutant: only the system register has mutants, not ${name}`);
      if (groups !== undefined)
        throw new UsageError(`--groups: only the system register has Raft groups, not ${name}`);
      return make();
    },
  };
}

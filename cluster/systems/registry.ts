// The systems under test by name.

import { UsageError } from '../../harness/core/errors.ts';
import type { System, SystemDefinition } from '../../harness/core/system.ts';
import type { Store } from '../adapter/adapter.ts';
import { storeSystem } from '../adapter/store-system.ts';
import { primaryBackupSystem } from '../built-in/primary-backup/primary-backup-system.ts';
import type { Consistency } from '../built-in/server/request.ts';
import { registerSystem } from '../built-in/system/register-system.ts';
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
import { tarantool } from './tarantool/tarantool.ts';
import { zookeeper } from './zookeeper/zookeeper.ts';

export interface SystemOptions {
  /** A deliberate bug, by its name in mutants/catalogue.ts. Only Faultline's register has mutants. */
  readonly mutant?: string;
  /** The keys are divided among so many Raft groups. Only Faultline's register has groups. */
  readonly groups?: number;
  /** Log entries between two snapshots. Only Faultline's register takes it. */
  readonly snapshotEvery?: number;
  /** A killed node loses its unsynced data. Only Faultline's register takes it. */
  readonly powerLoss?: boolean;
  /** A container image to run instead of the Debian packages. Built-in systems take none. */
  readonly image?: string;
}

export interface SystemEntry {
  readonly name: string;
  readonly about: string;
  /** The number of nodes: the default and the limits. */
  readonly nodes: { readonly default: number; readonly min: number; readonly max: number };
  /** The program is part of this package, so it also runs in the simulator. */
  readonly isBuiltIn: boolean;
  /** The source of the adapter that `faultline init NAME` copies, as for `scriptPath`. */
  readonly file?: string;
  /** What the default export of that copy must pass to the adapter's function. */
  readonly fileOptions?: object;
  /** The test that its description is about, if that is not its first workload on three nodes. */
  readonly firstTest?: { readonly workload: string; readonly nodes: number };
  /** Throws UsageError for an option that the system does not have. */
  make(options: SystemOptions): System;
}

const anySize = { default: 5, min: 1, max: 15 };
const one = { default: 1, min: 1, max: 1 };

export const systems: readonly SystemEntry[] = [
  {
    name: 'register',
    about: 'the built-in Raft register; linearizable, unless --mutant injects a bug',
    nodes: anySize,
    isBuiltIn: true,
    make: (options) => registerSystem({ ...options, flags: compactionFlags(options) }),
  },
  registerWith('lease', 'the built-in register with lease reads; linearizable while clock drift is bounded'),
  registerWith('stale', 'the built-in register with local reads on any node; not linearizable'),
  {
    ...withoutMutants(
      'primary-backup',
      'a built-in primary-backup register without consensus; loses acknowledged writes on failover',
      anySize,
      () => primaryBackupSystem(),
    ),
    isBuiltIn: true,
  },
  {
    ...withoutMutants(
      'register-sharded',
      'the built-in register sharded over 4 Raft groups; supports the move-shard fault',
      anySize,
      () => registerSystem({ groups: 4 }),
    ),
    isBuiltIn: true,
  },
  fromFile(
    'dqlite',
    'dqlite, SQLite replicated with Raft; not linearizable, since a deposed leader answers reads',
    dqlite,
  ),
  etcdWith('etcd', 'etcd; linearizable, but watches lose events in 3.4.23', {
    objects: ['register', 'set', 'kv'],
  }),
  etcdWith('etcd-serializable', 'etcd with serializable (local) reads; not linearizable under a partition', {
    objects: ['register', 'set'],
    serializable: true,
  }),
  fromFile('zookeeper', 'ZooKeeper; not linearizable, since every server serves reads locally', zookeeper),
  variant(
    'zookeeper-sync',
    'ZooKeeper with a sync before each read; stale reads are rare, since they need two leaders at once',
    () => zookeeper({ syncsReads: true }),
  ),
  etcdWith(
    'etcd-lock',
    'etcd locks with a lease; two clients hold a lock when the first cannot renew its lease',
    { objects: ['lock', 'fencing'] },
  ),
  etcdWith('etcd-lock-forever', 'etcd locks without a lease; mutual exclusion holds', {
    objects: ['lock', 'fencing'],
    expires: false,
  }),
  etcdWith('etcd-txn', 'optimistic etcd transactions that commit only if all their keys are unchanged', {
    objects: ['append', 'wr'],
  }),
  etcdWith(
    'etcd-txn-snapshots',
    'etcd transactions that validate only the keys they write; allows write skew',
    {
      objects: ['append', 'wr'],
      comparesReads: false,
    },
  ),
  fromFile(
    'mariadb',
    'one MariaDB server without innodb_snapshot_isolation (the default before 11.6.2); loses updates in transfers that read without locks',
    mariadb,
    one,
  ),
  variant(
    'mariadb-snapshots',
    'MariaDB with innodb_snapshot_isolation, which aborts conflicting transfers',
    () => mariadb({ snapshots: true }),
    one,
  ),
  {
    ...variant(
      'mariadb-locks',
      'MariaDB with locking reads in transfers; preserves the total balance',
      () => mariadb({ locks: true }),
      one,
    ),
    firstTest: { workload: 'bank', nodes: 1 },
  },
  variant(
    'galera',
    'MariaDB with Galera replication; loses updates within one server, and other servers return stale reads',
    galera,
  ),
  variant('galera-strict', 'Galera with wsrep_sync_wait and innodb_snapshot_isolation', () =>
    galera({ strict: true }),
  ),
  fromFile(
    'nats',
    'NATS JetStream; its key-value buckets are not linearizable, since any replica answers reads',
    nats,
  ),
  knownRaft(
    fromFile(
      'ovsdb',
      'OVSDB, the Open vSwitch database; not linearizable, since every server serves reads locally',
      ovsdb,
    ),
  ),
  knownRaft(
    variant('ovsdb-leader', 'OVSDB with clients that use only the leader', () => ovsdb({ atLeader: true })),
  ),
  fromFile(
    'postgres',
    'PostgreSQL, a primary and its standbys; not linearizable, since standbys return stale reads',
    postgres,
  ),
  ...(['repeatable read', 'serializable'] as const).map((isolation) => ({
    ...variant(
      `postgres-${isolation.replace(' ', '-')}`,
      `PostgreSQL at ${isolation} isolation, instead of the default read committed`,
      () => postgres({ isolation }),
    ),
    // Standbys return stale reads at every level.
    firstTest: { workload: 'append', nodes: 1 },
  })),
  variant('patroni', 'PostgreSQL with Patroni; loses acknowledged writes on failover', () => patroni(), {
    ...anySize,
    min: 3,
  }),
  variant(
    'patroni-sync',
    'Patroni with synchronous replication; loses no acknowledged writes',
    () => patroni({ sync: true }),
    { ...anySize, min: 3 },
  ),
  fromFile('rabbitmq', 'RabbitMQ 3 with mirrored queues; loses messages when a partition heals', rabbitmq),
  variant('rabbitmq-quorum', 'RabbitMQ with quorum queues; loses no messages', () =>
    rabbitmq({ isQuorum: true }),
  ),
  fromFile(
    'redis',
    'one Redis server that syncs every write; linearizable, unless a power loss closely follows a kill',
    redis,
    one,
  ),
  variant(
    'redis-everysec',
    'Redis with appendfsync everysec; loses acknowledged writes on power loss',
    () => redis({ fsync: 'everysec' }),
    one,
  ),
  fromFile(
    'redis-sentinel',
    'Redis with asynchronous replication and Sentinel; loses acknowledged writes on failover',
    redisSentinel,
    // With fewer sentinels there is no majority to replace a lost primary.
    { ...anySize, min: 3 },
  ),
  fromFile(
    'tarantool',
    'Tarantool, a primary and its replicas; not linearizable, since replicas return stale reads',
    tarantool,
  ),
  variant('tarantool-sync', 'Tarantool with synchronous replication to a majority', () =>
    tarantool({ sync: true }),
  ),
];

export function systemNamed(name: string): SystemEntry | undefined {
  return systems.find((system) => system.name === name);
}

/** The ratio of the node's defaults. With more entries kept, no follower would ever need a snapshot. */
function compactionFlags({ snapshotEvery }: SystemOptions): readonly string[] {
  return snapshotEvery === undefined ? [] : [`--keep-entries=${Math.floor(snapshotEvery / 10)}`];
}

/** Faultline's register with another consistency of reads. */
function registerWith(reads: Consistency, about: string): SystemEntry {
  const entry = withoutMutants(`register-${reads}`, about, anySize, () => registerSystem({ reads }));
  return { ...entry, isBuiltIn: true };
}

function etcdWith(name: string, about: string, options: EtcdOptions): SystemEntry {
  const entry = withoutMutants(name, about, anySize, (image) => etcdSystem({ name, ...options }, image));
  const { objects: _, ...fileOptions } = options;
  return { ...entry, file: 'cluster/systems/etcd/etcd.ts', fileOptions };
}

function knownRaft(entry: SystemEntry): SystemEntry {
  return { ...entry, make: (options): SystemDefinition => ({ ...entry.make(options), isKnownRaft: true }) };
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
  return withoutMutants(name, about, nodes, (image) => storeSystem(make(), undefined, image));
}

function withoutMutants(
  name: string,
  about: string,
  nodes: SystemEntry['nodes'],
  make: (image?: string) => System,
): SystemEntry {
  return {
    name,
    about,
    nodes,
    isBuiltIn: false,
    make({ mutant, groups, snapshotEvery, image }) {
      if (mutant !== undefined)
        throw new UsageError(`--mutant: only the register system has mutants, not ${name}`);
      if (groups !== undefined)
        throw new UsageError(`--groups: only the register system has Raft groups, not ${name}`);
      if (snapshotEvery !== undefined)
        throw new UsageError(`--snapshot-every: only the register system takes it, not ${name}`);
      return make(image);
    },
  };
}

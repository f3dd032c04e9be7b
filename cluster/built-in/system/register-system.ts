// The `System` for the built-in Raft register.

import * as v from 'valibot';
import type { Node } from '../../../harness/core/environment.ts';
import { EnvironmentError, UsageError } from '../../../harness/core/errors.ts';
import type { LeaderClaim, RoleSystem, SystemDefaults } from '../../../harness/core/system.ts';
import { systemDefaults } from '../../../harness/core/system-defaults.ts';
import { realTime } from '../../../harness/core/time/run-time.ts';
import { askNode } from '../client/ask-node.ts';
import { openRegisterClient } from '../client/register-client.ts';
import { mutantNamed, mutants } from '../mutants/catalogue.ts';
import type { Mutant } from '../mutants/mutant.ts';
import { mutantPermission } from '../mutants/run-mutant.ts';
import { addressText } from '../server/address-text.ts';
import { defaultElectionMs, defaultHeartbeatMs } from '../server/options.ts';
import type { Consistency } from '../server/request.ts';
import { objectCalls, objectClient } from './objects/registry.ts';
import { frameReader } from './raft-message.ts';
import { registerAdministration, registerShards } from './register-administration.ts';

export interface RegisterSystemOptions {
  /** A name from mutants/catalogue.ts. */
  readonly mutant?: string;
  /**
   * The consistency of reads, linearizable if absent. It only changes what clients ask for, except that `lease` must be
   * enabled on the nodes.
   */
  readonly reads?: Consistency;
  /** For reads by lease: the assumed limit of the clocks' drift. By default more than any sound clock has. */
  readonly leaseDriftBound?: number;
  readonly heartbeatMs?: number;
  readonly electionMs?: number;
  /** In applied entries. Default: the program's. */
  readonly snapshotEvery?: number;
  /** Size of a log segment. Default: the program's. */
  readonly segmentBytes?: number;
  /** A killed node loses everything that was not synced. */
  readonly powerLoss?: boolean;
  /** Further flags of the node program. */
  readonly flags?: readonly string[];
  /** The keys are divided among so many Raft groups on the same nodes. Default: what the mutant needs, or 1. */
  readonly groups?: number;
  /** Names of the initial voters, all nodes if absent. The others must be added later. */
  readonly voters?: readonly string[];
}

const replication: Readonly<Record<Consistency | 'linearizable', string>> = {
  linearizable: 'Raft, every read confirmed by a majority',
  lease: 'Raft with leader lease reads',
  stale: 'Raft with local reads on any node',
};

/** Far more than sound clocks drift apart. */
const defaultDriftBound = 1.1;

/** Short, so that a paused or disconnected node does not delay a request to all nodes. */
const statusTimeoutMs = 500;
const readyPollMs = 50;

/** Throws UsageError if the mutant does not exist. */
export function registerSystem(options: RegisterSystemOptions = {}): RoleSystem {
  const { heartbeatMs = defaultHeartbeatMs, electionMs = defaultElectionMs } = options;
  const {
    snapshotEvery,
    segmentBytes,
    powerLoss = false,
    flags = [],
    voters,
    reads,
    leaseDriftBound = defaultDriftBound,
  } = options;
  const mutant = options.mutant === undefined ? undefined : findMutant(options.mutant);
  const { groups = mutant?.unmasking.groups ?? 1 } = options;
  // Nodes that have been ready. If one of them starts with an empty directory, it has lost its vote and log, and must not
  // vote as if it were new.
  const haveData = new WeakSet<Node>();
  /** Nodes that were added later: they are not initial voters. */
  const joined = new Set<string>();
  const system: RoleSystem = {
    ...commonMembers,
    name: reads !== undefined ? `register-${reads}` : groups > 1 ? 'register-sharded' : 'register',
    ports: ['client', 'peer'],
    dataFiles: ['**/*.seg', '**/*.snap'],
    objects: objectsOf(groups),
    ...(groups === 1 && { deletesRegisters: true }),
    description: {
      replication: replication[reads ?? 'linearizable'],
      heartbeatMs,
      electionMs,
      ...(snapshotEvery !== undefined && { snapshotEvery }),
      ...(segmentBytes !== undefined && { segmentBytes }),
      ...(powerLoss && { powerLoss }),
      ...(groups > 1 && { groups }),
      ...(voters && { voters }),
      ...(mutant && { mutant: mutant.name, about: mutant.about }),
    },

    async setUp(node) {
      await node.wipe();
      haveData.delete(node);
    },

    async start(node, nodes) {
      const peers = nodes.filter((other) => other.name !== node.name);
      await node.start({
        argv: [
          ...node.argvOf('cluster/built-in/server/main.ts'),
          `--id=${node.name}`,
          `--cluster=${nodes.map(({ name }) => name).join(',')}`,
          `--listen-client=${addressText(node.listen('client'))}`,
          `--listen-peer=${addressText(node.listen('peer'))}`,
          ...peers.map((peer) => `--peer=${peer.name}=${addressText(node.peer(peer.name, 'peer'))}`),
          `--data=${node.dataDirectory}`,
          `--heartbeat-ms=${heartbeatMs}`,
          `--election-ms=${electionMs}`,
          ...(snapshotEvery === undefined ? [] : [`--snapshot-every=${snapshotEvery}`]),
          ...(segmentBytes === undefined ? [] : [`--segment-bytes=${segmentBytes}`]),
          ...(haveData.has(node) ? ['--require-data'] : []),
          ...(powerLoss ? ['--power-loss'] : []),
          ...(groups > 1 ? [`--groups=${groups}`] : []),
          ...(reads === 'lease' ? [`--lease-drift-bound=${leaseDriftBound}`] : []),
          ...votersFlag(voters ?? nodes.map(({ name }) => name), node.name, joined),
          ...flags,
          ...(mutant === undefined ? [] : [`--mutant=${mutant.name}`]),
        ],
        ...(mutant && { env: { [mutantPermission]: '1' } }),
      });
    },

    async awaitReady(node, signal) {
      while ((await statusOf(node, signal)) === undefined) {
        await (node.time ?? realTime).sleep(readyPollMs, signal);
        signal.throwIfAborted();
      }
      haveData.add(node);
    },

    async openClient(node, signal, object) {
      const client = await openRegisterClient(node.endpoint('client'), signal, node.http, reads);
      return objectClient(client, object);
    },

    raftMessage: frameReader(groups > 1),
    logEnds: (node, signal) => logEndsOf(node, groups, signal),

    ...(groups > 1
      ? { shards: registerShards(groups) }
      : {
          administration: registerAdministration(async (node, nodes, signal) => {
            joined.add(node.name);
            haveData.delete(node);
            await system.start(node, nodes);
            await system.awaitReady(node, signal);
          }),
        }),
  };
  return system;
}

/** Transactions are limited to one group, and deletes and most objects need them. */
function objectsOf(groups: number): NonNullable<RoleSystem['objects']> {
  const register = ['read', 'write', 'cas', 'append', 'add'];
  return groups > 1 ? { register } : { register: [...register, 'delete', 'txn'], ...objectCalls };
}

function findMutant(name: string): Mutant {
  const found = mutantNamed(name);
  if (found !== undefined) return found;
  throw new UsageError(`unknown mutant ${name}; allowed: ${mutants.map((mutant) => mutant.name).join(', ')}`);
}

async function logEndsOf(node: Node, groups: number, signal: AbortSignal): Promise<number[]> {
  const status = await statusOf(node, signal);
  const logs = (status?.groups ?? [status]).flatMap((group) => group?.logOnDisk ?? []);
  if (logs.length < groups) throw new EnvironmentError(`${node.name} did not report its log`);
  // With a later last term, or with the same one and a higher index, a log has everything committed that the other has.
  return logs.map(({ term, index }) => term * 2 ** 32 + index);
}

/** The members that do not depend on any option. */
const commonMembers: SystemDefaults &
  Pick<
    RoleSystem,
    | 'isBuiltIn'
    | 'isKnownRaft'
    | 'stopsUnaided'
    | 'availableWithMajority'
    | 'leaders'
    | 'wallClockMs'
    | 'stop'
  > = {
  ...systemDefaults,
  isBuiltIn: true,
  isKnownRaft: true,
  stopsUnaided: true,
  availableWithMajority: true,

  async leaders(nodes, signal) {
    const claims = await Promise.all(
      nodes.map(async (node): Promise<readonly LeaderClaim[]> => {
        const status = await statusOf(node, signal);
        return status?.role === 'leader' ? [{ node: node.name, term: status.term }] : [];
      }),
    );
    return claims.flat();
  },

  async wallClockMs(node, signal) {
    const status = await statusOf(node, signal);
    if (status === undefined)
      throw new EnvironmentError(`${node.name} did not report its time`, { node: node.name });
    return status.wallMs;
  },

  async stop(node) {
    await node.signal('SIGTERM');
  },
};

function votersFlag(voters: readonly string[], name: string, joined: ReadonlySet<string>): readonly string[] {
  return [`--voters=${voters.filter((voter) => voter !== name || !joined.has(voter)).join(',')}`];
}

/** The primary-backup register has no log to report. */
const logShape = v.object({ logOnDisk: v.optional(v.object({ term: v.number(), index: v.number() })) });
const statusShape = v.object({
  role: v.string(),
  term: v.number(),
  wallMs: v.number(),
  ...logShape.entries,
  groups: v.optional(v.array(logShape)),
});

/** `undefined` if the node does not answer in time. Throws if the signal aborts. */
async function statusOf(
  node: Node,
  signal: AbortSignal,
): Promise<v.InferOutput<typeof statusShape> | undefined> {
  const answer = await askNode(node, { method: 'GET', path: '/status' }, statusTimeoutMs, signal);
  if (answer === undefined) signal.throwIfAborted();
  const status = v.safeParse(statusShape, answer?.body);
  return answer?.status === 200 && status.success ? status.output : undefined;
}

// The node server's command line. Errors are one line with the flag, the value and what is allowed.

import type { Address } from '../../../harness/core/environment.ts';
import { UsageError } from '../../../harness/core/errors.ts';
import { parseScriptFlags } from '../../../harness/core/process/script-flags.ts';
import { defaultLimits } from '../raft/limits.ts';
import type { Rules } from '../raft/rules.ts';
import { shardCount } from '../sharding/shards.ts';
import { parseAddress } from './address-text.ts';
import type { ServerOptions } from './server.ts';
import type { ServerRules } from './server-rules.ts';
import { defaultSegmentBytes } from './storage/storage.ts';

export interface NodeOptions extends Omit<ServerOptions, 'rules' | 'serverRules' | 'onFatal'> {
  /** A killed process loses everything that was not synced, as in a power loss. */
  readonly powerLoss: boolean;
  /** The number of Raft groups among which the keys are divided. */
  readonly groups: number;
  /** Set by mutants, not by flags. */
  readonly rules?: Rules;
  readonly serverRules?: ServerRules;
}

export const defaultHeartbeatMs = 50;
export const defaultElectionMs = 300;
const defaultSnapshotEvery = 10_000;

const milliseconds = { unit: ' of milliseconds' };
/** In bytes. */
const segmentLimits = { min: 512, max: 1024 * 1024 * 1024 };

const text = { type: 'string' } as const;
const flags = {
  id: text,
  cluster: text,
  'listen-client': text,
  'listen-peer': text,
  peer: { type: 'string', multiple: true },
  voters: text,
  data: text,
  'require-data': { type: 'boolean' },
  'snapshot-every': text,
  'keep-entries': text,
  'segment-bytes': text,
  'power-loss': { type: 'boolean' },
  groups: text,
  'lease-drift-bound': text,
  'heartbeat-ms': text,
  'election-ms': text,
} as const;

type Flag = keyof typeof flags;

/** Throws UsageError. */
export function parseNodeOptions(args: readonly string[]): NodeOptions {
  const values = parseScriptFlags(args, flags);
  const required = (flag: Exclude<Flag, 'peer' | 'require-data' | 'power-loss'>): string => {
    const value = values[flag];
    if (value === undefined || value === '') throw new UsageError(`--${flag} is missing`);
    return value;
  };
  const id = required('id');
  const heartbeatMs = integer('heartbeat-ms', values['heartbeat-ms'], defaultHeartbeatMs, milliseconds);
  const electionMs = integer('election-ms', values['election-ms'], defaultElectionMs, milliseconds);
  const peers = parsePeers(id, values.peer ?? []);
  if (electionMs <= heartbeatMs) {
    throw new UsageError(`--election-ms ${electionMs}: must be more than --heartbeat-ms ${heartbeatMs}`);
  }
  return {
    id,
    cluster: required('cluster'),
    listenClient: address('listen-client', required('listen-client')),
    listenPeer: address('listen-peer', required('listen-peer')),
    peers,
    voters: parseVoters(id, peers, values.voters),
    dataDirectory: required('data'),
    requiresData: values['require-data'] ?? false,
    snapshotEvery: integer('snapshot-every', values['snapshot-every'], defaultSnapshotEvery),
    keepEntries: integer('keep-entries', values['keep-entries'], defaultLimits.keepEntries, { min: 0 }),
    segmentBytes: integer('segment-bytes', values['segment-bytes'], defaultSegmentBytes, segmentLimits),
    powerLoss: values['power-loss'] ?? false,
    groups: integer('groups', values.groups, 1, { max: shardCount }),
    leaseDriftBound: driftBound(values['lease-drift-bound']),
    heartbeatMs,
    electionMs,
  };
}

function integer(
  flag: Flag,
  text: string | undefined,
  defaultValue: number,
  { min = 1, max = 999_999, unit = '' } = {},
): number {
  if (text === undefined) return defaultValue;
  const value = /^\d{1,10}$/.test(text) ? Number(text) : Number.NaN;
  if (value >= min && value <= max) return value;
  throw new UsageError(`--${flag} ${text}: expected an integer${unit} from ${min} to ${max}`);
}

function driftBound(text: string | undefined): number | null {
  if (text === undefined) return null;
  if (/^\d{1,2}(\.\d{1,6})?$/.test(text) && Number(text) >= 1) return Number(text);
  throw new UsageError(`--lease-drift-bound ${text}: expected a number from 1 to 99`);
}

function address(flag: Flag, text: string): Address {
  const parsed = parseAddress(text);
  if (parsed === undefined) throw new UsageError(`--${flag} ${text}: expected HOST:PORT`);
  return parsed;
}

function parsePeers(id: string, texts: readonly string[]): ReadonlyMap<string, Address> {
  const peers = new Map<string, Address>();
  for (const text of texts) {
    const [, peer, where] = /^([^=]+)=(.+)$/.exec(text) ?? [];
    if (peer === undefined || where === undefined) {
      throw new UsageError(`--peer ${text}: expected ID=HOST:PORT`);
    }
    if (peer === id) throw new UsageError(`--peer ${text}: this is the node itself`);
    if (peers.has(peer)) throw new UsageError(`--peer ${text}: ${peer} is listed twice`);
    peers.set(peer, address('peer', where));
  }
  return peers;
}

function parseVoters(
  id: string,
  peers: ReadonlyMap<string, Address>,
  text: string | undefined,
): readonly string[] {
  if (text === undefined) return [id, ...peers.keys()].sort();
  const voters = text.split(',');
  for (const voter of voters) {
    if (voter !== id && !peers.has(voter)) {
      throw new UsageError(
        `--voters ${text}: ${voter === '' ? 'an empty name' : voter} is not listed in any --peer`,
      );
    }
  }
  if (new Set(voters).size < voters.length) throw new UsageError(`--voters ${text}: a node is listed twice`);
  return voters.sort();
}

// The record of a nemesis call, which is the value of its completion. Everything that reads a record parses it here. Pure.

import { isJsonObject, type Json } from '../json.ts';
import { parseTrigger } from './trigger.ts';

/** Undefined for a value of another type. */
type Reader<Value> = (value: Json | undefined) => Value | undefined;
type Readers = Readonly<Record<string, Reader<unknown>>>;
type Members<Table extends Readers> = {
  readonly [Name in keyof Table]?: Exclude<ReturnType<Table[Name]>, undefined>;
};

const text: Reader<string> = (value) => (typeof value === 'string' ? value : undefined);
const number: Reader<number> = (value) => (typeof value === 'number' ? value : undefined);
const flag: Reader<boolean> = (value) => (typeof value === 'boolean' ? value : undefined);
const json: Reader<Json> = (value) => value;
const status: Reader<'applied' | 'skipped' | 'failed'> = (value) =>
  value === 'applied' || value === 'skipped' || value === 'failed' ? value : undefined;

function listOf<Item>(read: Reader<Item>): Reader<readonly Item[]> {
  return (value) => (Array.isArray(value) ? value.map(read).filter((item) => item !== undefined) : undefined);
}

function byName<Item>(read: Reader<Item>): Reader<{ readonly [name: string]: Item }> {
  return (value) => {
    if (!isJsonObject(value)) return undefined;
    const entries = Object.entries(value).map(([name, member]) => [name, read(member)] as const);
    return Object.fromEntries(entries.filter((entry): entry is [string, Item] => entry[1] !== undefined));
  };
}

/** A member of the wrong type is left out. Members that the table does not name stay as they are. */
function objectOf<Table extends Readers>(table: Table): Reader<Members<Table>> {
  return (value) => {
    if (!isJsonObject(value)) return undefined;
    const entries = Object.entries(value).map(([name, member]) => {
      const read = Object.hasOwn(table, name) ? table[name] : undefined;
      return [name, (read ?? json)(member)] as const;
    });
    return Object.fromEntries(entries.filter(([, member]) => member !== undefined)) as Members<Table>;
  };
}

const texts = listOf(text);

const nodeMembers = {
  status,
  /** The state of its process before and after the call: `running`, `paused` or `dead`. */
  was: text,
  now: text,
  /** Whether a node that was started has served within the wait. */
  ready: flag,
  /** How long the call took on this node, and how much of that the node needed to start. */
  ms: number,
  readyMs: number,
  /** The one process that was hit. */
  program: text,
  neededSigkill: flag,
  /** Why the fault does not count on this node. */
  unused: text,
  /** For a heal of a disk: how many system calls the fault had affected. */
  affectedCalls: number,
  /** The files that the store was writing, and that the fault could not reach. */
  spared: texts,
  /** A kill or a power loss waited for its moment, and struck only as the call ended. */
  struckAtEnd: flag,
  /** What a power loss dropped, or that it could drop nothing. */
  lost: texts,
  keepsUnsyncedData: flag,
  /** How long a corruption waited for the other nodes, and how long its node was down if it then gave up. */
  othersLeftAloneMs: number,
  downMs: number,
  /** The assertions that had failed so far; null if they could not be read. */
  /** The last places in which the fault had held threads. */
  heldIn: texts,
  /** The versions before and after an upgrade. */
  before: text,
  version: text,
  /** A clock's jump, its speed, its offset, and the size, period and duration of its strobe. */
  byMs: number,
  rate: number,
  offsetMs: number,
  deltaMs: number,
  periodMs: number,
  durationMs: number,
} as const;

const nodes = byName(objectOf(nodeMembers));
const restart = objectOf({ targets: texts, killed: nodes, strike: text });

const evidenceMembers = {
  /** The nodes that were chosen. A fault that hits nodes must record them. */
  targets: texts,
  /** The one process on them that was hit. */
  program: text,
  /** The call was made even if a correct store could lose data. */
  force: flag,
  /** How the choice differs from the request. */
  note: text,
  /** How the leader was inferred: `writes`, `traffic`, or `none` for a random choice. Absent if the system reported it. */
  leaderBasis: text,
  /** The function or log line that the node had reached, and the time that the call waited for that before it acted. */
  reached: text,
  waitedMs: number,
  /** The event at which the call was made. */
  trigger: parseTrigger,
  /** What was seen on each node, and on each link, such as `n1→n2`. */
  nodes,
  links: json,
  /** How long the call took. */
  ms: number,

  /** Why the fault does not count: the system does not use these links. */
  unused: text,
  /** It hit only nodes that the workload does not reach, so it counts only if the user named them. */
  unreached: flag,
  /** Why a fault that waits for a message acted without it. */
  unaimed: text,
  /** A heal found that another fault had already healed everything. */
  nothingLeft: flag,
  /** The fault was skipped because it has no work left, so it is not retried. */
  done: flag,
  /** The call goes on in the background, or the run ended during it. */
  underway: flag,
  unfinished: flag,
  /** The call needs some time without other faults. */
  awaitsCalm: flag,

  /** A partition: what was asked for, and for each node the senders that it does not hear. */
  shape: json,
  grudge: byName(texts),
  /** In a system with roles, the nodes that are cut off within their role. */
  minority: texts,
  /** The nodes that are cut off from clients too. */
  clients: texts,
  /** It ended the partition before it. */
  replaces: flag,
  replyInFlight: json,
  /** Another fault of links: the groups of nodes between which it acts, and what it does. */
  between: listOf(texts),
  rule: objectOf({ kind: text, delayMs: number }),

  /** `hold`: the message. */
  held: parseTrigger,

  /** `storm`: the election time that it assumes, and the clients' pace. */
  conditions: objectOf({ electionMs: number, clients: text }),
  burst: json,
  /** `crash-voter`: the links that it cut, the nodes that it restarted, and those that asked for the vote. */
  cut: json,
  programs: nodes,
  /** Also `partition`: the node that was elected behind the leader's cut link. */
  candidates: texts,
  /** `catch-up`: what it did before and after it reconnected the node. */
  restarted: restart,
  struck: restart,
  /** `snapshot`: the nodes that it started after they had fallen behind. A closing lap: the read-only nodes that it restarted. */
  started: nodes,
  /** `membership`: the leader that it cut off, the voters after the call, and the nodes that it added back. */
  isolated: text,
  voters: json,
  rejoined: texts,
  /** The outcome of comparing the nodes' lists of members. */
  membersAgree: json,
  silentMembers: texts,
  disagreement: objectOf({ members: byName(texts), ms: number }),
  /** `upgrade`: the new version. */
  version: text,
  /** Faults of shards and Raft groups. */
  shard: number,
  to: number,
  group: number,
  /** By node, how many seconds its clock is ahead. */
  'clock-offsets': byName(number),

  /** The waits after the last heal: who leads, the timeout, the pause before another lap, and whether a crash ended the wait. */
  leader: text,
  timeoutMs: number,
  pauseMs: number,
  crashed: flag,
  /** How many laps began after the timeout. */
  sampledLaps: number,
} as const;

/** What a call observed on one node. */
export type NodeEvidence = Members<typeof nodeMembers>;

/** What a call chose, and what effect it had. A fault may record more, which only the history shows. */
export type Evidence = Members<typeof evidenceMembers>;

/**
 * - `applied`: a probe confirmed the requested state.
 * - `skipped`: there was nothing to do (for example the node was already dead), or the run was interrupted before it.
 * - `failed`: it was tried and not confirmed. This is a failure of the harness, not of the system under test.
 */
export interface FaultRecord {
  readonly status: 'applied' | 'skipped' | 'failed';
  readonly reason?: string;
  readonly evidence: Evidence;
}

const readEvidence = objectOf(evidenceMembers);
const readRecord = objectOf({ status, reason: text, evidence: readEvidence });

/** Undefined for any other value, such as that of an invocation, or of a nemesis of another tool. */
export function parseFaultRecord(value: Json | undefined): FaultRecord | undefined {
  const { status, reason, evidence = {} } = readRecord(value) ?? {};
  return status && { status, ...(reason !== undefined && { reason }), evidence };
}

/** The evidence in a nemesis op's value. Empty if it has none. */
export function evidenceIn(value: Json | undefined): Evidence {
  return parseFaultRecord(value)?.evidence ?? {};
}

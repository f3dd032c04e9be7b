// What the clients of the kv workload have learned from replies, on which their next calls are based.

import type { Op, Process } from '../../checkers/history/operation.ts';
import { isKeyWrite, type Reply, type Revision } from '../../checkers/objects/kv/kv-calls.ts';
import { isRevision } from '../../checkers/objects/kv/reading/member-values.ts';
import { replyOf } from '../../checkers/objects/kv/reading/read-reply.ts';
import type { Version } from '../../checkers/objects/kv/specification/kv-history.ts';
import type { WorkloadSize } from '../registry.ts';

export interface KvPlan extends Omit<WorkloadSize, 'calls'> {
  readonly calls: readonly string[];
  /** `put`, or `create` for a store without it. */
  readonly write: string;
}

/** Each watch follows one of these prefixes, so that it also has to leave events out. */
export const lanes = ['a/', 'b/'] as const;

/** The open watch of a process. */
export interface OpenWatch {
  readonly id: number;
  readonly lane: string;
  /** Nanoseconds since the start of the run. */
  readonly openedAt: number;
  /** The first revision that it will deliver, if that is known. */
  readonly from: bigint | undefined;
  /** The revision of its last event. */
  readonly reached: bigint;
}

/** Revisions may have 64 bits. */
export interface Observed {
  /** The versions that were returned last, newest last. */
  readonly versions: readonly (readonly [key: string, version: Version])[];
  /** The highest revision that a reply had, and the revision of the last delete. */
  readonly revision: bigint;
  readonly deletedAt: bigint;
  /** The highest revision that a client has asked to compact, or that a watch reported as compacted. */
  readonly compacted: bigint;
  readonly watches: ReadonlyMap<Process, OpenWatch>;
  /** By lane: the revision of the last event that any watch delivered. */
  readonly delivered: { readonly [lane: string]: bigint };
}

export const nothingObserved: Observed = {
  versions: [],
  revision: 0n,
  deletedAt: 0n,
  compacted: 0n,
  watches: new Map(),
  delivered: {},
};

const maxVersions = 16;

export function highest(known: bigint, revision: Revision | bigint = known): bigint {
  return BigInt(revision) > known ? BigInt(revision) : known;
}

/** A revision as calls carry it. */
export function recorded(revision: bigint): Revision {
  return revision <= Number.MAX_SAFE_INTEGER ? Number(revision) : String(revision);
}

export function observe(observed: Observed, event: Op): Observed {
  const { f, type, key = '', value } = event;
  if (f === 'watch' || f === 'poll') return observeWatch(observed, event);
  if (f === 'compact')
    return type === 'invoke' && isRevision(value)
      ? { ...observed, compacted: highest(observed.compacted, value) }
      : observed;
  if (type !== 'ok' || event.process === 'nemesis') return observed;
  const reply = replyOf(f, value);
  const version =
    f === 'get'
      ? (reply.modRevision ?? reply.version)
      : isKeyWrite(f) && f !== 'delete'
        ? (reply.version ?? reply.revision)
        : undefined;
  return {
    ...observed,
    revision: highest(observed.revision, reply.revision),
    ...(f === 'delete' &&
      reply.deleted !== false && { deletedAt: highest(observed.deletedAt, reply.revision) }),
    ...(version !== undefined && { versions: [...observed.versions.slice(1 - maxVersions), [key, version]] }),
  };
}

function observeWatch(observed: Observed, { f, type, process, key = '', value, time }: Op): Observed {
  const watches = new Map(observed.watches);
  if (type === 'invoke') {
    if (f === 'poll') return observed;
    const { id, from } = value as { id: number; from?: Revision };
    const watch = {
      id,
      lane: key,
      openedAt: time,
      from: from === undefined ? undefined : BigInt(from),
      reached: 0n,
    };
    return { ...observed, watches: watches.set(process, watch) };
  }
  const watch = watches.get(process);
  const { responses = [] }: Reply = type === 'ok' ? replyOf(f, value) : {};
  const started = responses.find((response) => response.started !== undefined)?.started;
  const compacted = responses.find((response) => response.compacted !== undefined)?.compacted;
  const reached = responses.findLast(({ events = [] }) => events.length > 0)?.events?.at(-1)?.revision;
  if (watch === undefined || type !== 'ok' || compacted !== undefined) watches.delete(process);
  else {
    const from = watch.from ?? (started === undefined ? undefined : BigInt(started) + 1n);
    watches.set(process, { ...watch, from, reached: highest(watch.reached, reached) });
  }
  return {
    ...observed,
    watches,
    compacted: highest(observed.compacted, compacted),
    ...(reached !== undefined && { delivered: { ...observed.delivered, [key]: BigInt(reached) } }),
  };
}

/** With the default of two clients for each node, one of them watches. */
export function watcherCount({ nodes, concurrency }: KvPlan): number {
  return Math.max(1, Math.min(nodes, concurrency - nodes));
}

export function isWatcher(plan: KvPlan, thread: number): boolean {
  return plan.calls.includes('watch') && thread >= plan.concurrency - watcherCount(plan);
}

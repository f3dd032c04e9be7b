// What the clients of the kv workload have learned from replies, on which their next calls are based.

import type { Op, Process } from '../../checkers/history/operation.ts';
import { isKeyWrite, type Reply, replyOf, type Version } from '../../checkers/objects/kv/kv-calls.ts';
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
  /** The revision that it asked for. */
  readonly from: number | undefined;
  /** The revision of its last event. */
  readonly reached: number;
}

export interface Observed {
  /** The versions that were returned last, newest last. */
  readonly versions: readonly (readonly [key: string, version: Version])[];
  /** The highest revision that a reply had. */
  readonly revision: number;
  /** The highest revision that a client has asked to compact, or that a watch reported as compacted. */
  readonly compacted: number;
  readonly watches: ReadonlyMap<Process, OpenWatch>;
  /** By lane: the revision of the last event that any watch delivered. */
  readonly delivered: { readonly [lane: string]: number };
}

export const nothingObserved: Observed = {
  versions: [],
  revision: 0,
  compacted: 0,
  watches: new Map(),
  delivered: {},
};

const maxVersions = 16;

export function observe(observed: Observed, event: Op): Observed {
  const { f, type, key = '', value } = event;
  if (f === 'watch' || f === 'poll') return observeWatch(observed, event);
  if (f === 'compact')
    return type === 'invoke'
      ? { ...observed, compacted: Math.max(observed.compacted, Number(value)) }
      : observed;
  if (type !== 'ok' || event.process === 'nemesis') return observed;
  const reply = replyOf(f, value);
  const version = reply.version ?? (isKeyWrite(f) && f !== 'delete' ? reply.revision : undefined);
  return {
    ...observed,
    revision: Math.max(observed.revision, reply.revision ?? 0),
    ...(version !== undefined && { versions: [...observed.versions.slice(1 - maxVersions), [key, version]] }),
  };
}

function observeWatch(observed: Observed, { f, type, process, key = '', value }: Op): Observed {
  const watches = new Map(observed.watches);
  if (type === 'invoke') {
    if (f === 'poll') return observed;
    const { id, from } = value as { id: number; from?: number };
    return { ...observed, watches: watches.set(process, { id, lane: key, from, reached: 0 }) };
  }
  const watch = watches.get(process);
  const { responses = [] }: Reply = type === 'ok' ? replyOf(f, value) : {};
  const compacted = responses.find((response) => response.compacted !== undefined)?.compacted;
  const reached = responses.findLast(({ events = [] }) => events.length > 0)?.events?.at(-1)?.revision;
  if (watch === undefined || type !== 'ok' || compacted !== undefined) watches.delete(process);
  else watches.set(process, { ...watch, reached: reached ?? watch.reached });
  return {
    ...observed,
    watches,
    compacted: Math.max(observed.compacted, compacted ?? 0),
    ...(reached !== undefined && { delivered: { ...observed.delivered, [key]: reached } }),
  };
}

/** Whether the thread watches. With the default of two clients for each node, one of them does. */
export function isWatcher({ calls, nodes, concurrency }: KvPlan, thread: number): boolean {
  return calls.includes('watch') && thread >= concurrency - Math.max(1, Math.min(nodes, concurrency - nodes));
}

// Reads a recorded history into the form of the specification.

import type { History } from '../../../history/history.ts';
import type { Call } from '../../../history/operation.ts';
import type { Json } from '../../../json.ts';
import {
  isRejectionError,
  type Reply,
  type Request,
  readReply,
  readRequest,
  refusesKvCall,
} from '../kv-calls.ts';
import type { Change, Condition, Entry, KvCall, KvHistory, Page } from '../specification/kv-history.ts';
import { inferDialect } from './infer-dialect.ts';
import { FormError } from './members.ts';
import { WatchReader } from './read-watches.ts';
import { RevisionScale } from './revision-scale.ts';

export interface Recording extends KvHistory {
  readonly history: History;
  readonly scale: RevisionScale;
  /** The number of calls that did not definitely fail. */
  readonly operations: number;
  /** By function: the number of calls that got an answer, and of those that did not. */
  readonly tally: ReadonlyMap<string, { answered: number; unanswered: number }>;
  /** The names of the members that the checker does not use. */
  readonly uncheckedMembers: ReadonlySet<string>;
  /** By error code: the number of conditional writes that failed with an error that is not a known rejection. */
  readonly uncheckedFailures: ReadonlyMap<string, number>;
  /** The completion of the first compaction; Infinity if none succeeded. */
  readonly firstCompaction: number;
}

const none: readonly never[] = [];
const noReply: Reply = {};

/** Throws a FormError, whose message names the operation, for an argument or result in an unknown form. */
export function readKvHistory(history: History): Recording {
  const scale = new RevisionScale();
  const recording = new Reader(history, scale).read();
  return scale.complete(history.length + 2) ? new Reader(history, scale).read() : recording;
}

class Reader {
  readonly #history: History;
  readonly #scale: RevisionScale;
  readonly #calls: KvCall[] = [];
  readonly #watches: WatchReader;
  readonly #tally = new Map<string, { answered: number; unanswered: number }>();
  readonly #members = new Set<string>();
  readonly #failures = new Map<string, number>();
  /** By revision: the invocation of the first list that returned it. */
  readonly #snapshots = new Map<number | undefined, number>();
  readonly #onUnchecked = (name: string): void => void this.#members.add(name);
  #operations = 0;
  #firstCompaction = Infinity;

  constructor(history: History, scale: RevisionScale) {
    this.#history = history;
    this.#scale = scale;
    this.#watches = new WatchReader(scale.numberOf);
  }

  read(): Recording {
    const history = this.#history;
    for (let id = 0; id < history.length; id++) {
      if (history.type(id) !== 'invoke' || history.isNemesis(id)) continue;
      try {
        this.#add(id);
      } catch (error) {
        if (!(error instanceof FormError)) throw error;
        throw new FormError(`operation ${id} is ${history.f(id)}, but ${error.message}`);
      }
    }
    const [calls, { watches }] = [this.#calls, this.#watches];
    return {
      dialect: inferDialect(calls, watches, this.#scale.numberOf),
      calls,
      watches,
      history,
      scale: this.#scale,
      operations: this.#operations,
      tally: this.#tally,
      uncheckedMembers: this.#members,
      uncheckedFailures: this.#failures,
      firstCompaction: this.#firstCompaction,
    };
  }

  #add(id: number): void {
    const history = this.#history;
    const end = history.partner(id);
    const type = end === -1 ? 'info' : history.type(end);
    const f = history.f(id);
    const key = history.key(id) ?? '';
    const call = { f, key, value: history.value(id) } as Call;
    // A call that had no effect need not be understood.
    if (type === 'fail' && refusesKvCall(call) !== undefined) return;
    const request = readRequest(call, this.#onUnchecked);
    const reply = type === 'ok' ? readReply(call, history.value(end), this.#onUnchecked) : noReply;
    const condition = this.#conditionOf(f, request);
    const isRejected = type === 'fail' ? condition !== undefined && this.#isRejection(end) : reply.isRejected;
    let tally = this.#tally.get(f);
    if (tally === undefined) this.#tally.set(f, (tally = { answered: 0, unanswered: 0 }));
    if (type === 'ok' || isRejected === true) tally.answered++;
    else tally.unanswered++;
    if (type !== 'fail' || isRejected === true) this.#operations++;
    if (f === 'watch' || f === 'poll') {
      const responses = type === 'ok' ? (reply.responses ?? none) : undefined;
      const process = history.process(id) as number;
      this.#watches.add({ id, completedAt: end, process, f, prefix: key, request, responses });
    } else if (f === 'compact') {
      if (type === 'ok') this.#firstCompaction = Math.min(this.#firstCompaction, end);
    } else if (f === 'get' || f === 'list') {
      if (type === 'ok') this.#addRead(id, end, call, request, reply);
    } else if (type !== 'fail' || isRejected === true) {
      const outcome = isRejected === true ? 'rejected' : type === 'ok' ? 'ok' : 'unknown';
      this.#calls.push({
        id,
        f,
        key,
        invokedAt: id,
        completedAt: outcome === 'unknown' ? Infinity : end,
        outcome,
        changes: f === 'batch' ? batchChanges(key, request.value) : [{ key, value: request.value }],
        condition,
        entries: undefined,
        version: reply.version,
        revision: this.#number(reply.revision),
        deleted: reply.deleted,
        isAtomic: undefined,
        page: undefined,
      });
    }
  }

  #addRead(id: number, end: number, { f, key = '' }: Call, request: Request, reply: Reply): void {
    const { value, version, modRevision } = reply;
    const revision = this.#number(request.revision ?? reply.revision);
    let entries: readonly Entry[] = none;
    let invokedAt = id;
    if (f === 'list') {
      entries = reply.entries?.map((each) => this.#entryOf(each.key, each)) ?? none;
      // A later page shows the snapshot of the first one, and a list at a given revision shows the past.
      if (request.revision !== undefined) invokedAt = -1;
      if (request.continues === true || request.revision !== undefined)
        invokedAt = this.#snapshots.get(revision) ?? invokedAt;
      else if (revision !== undefined && !this.#snapshots.has(revision)) this.#snapshots.set(revision, id);
    } else if (value !== undefined) entries = [this.#entryOf(key, reply)];
    else if (Number(version ?? modRevision ?? 0) !== 0) this.#members.add('version of an absent key');
    this.#calls.push({
      id,
      f,
      key,
      invokedAt,
      completedAt: end,
      outcome: 'ok',
      changes: none,
      condition: undefined,
      entries,
      version: undefined,
      revision,
      deleted: undefined,
      isAtomic: reply.atomic === true || revision !== undefined,
      page: f === 'list' ? pageOf(request, reply, entries) : undefined,
    });
  }

  #entryOf(key: string, { value, version, modRevision }: Reply): Entry {
    return { key, value, version, modRevision: this.#number(modRevision) };
  }

  #conditionOf(f: string, { ifVersion, ifRevision }: Request): Condition | undefined {
    if (f === 'create') return 'absent';
    if (ifVersion === undefined && ifRevision === undefined) return undefined;
    return { version: ifVersion, modRevision: this.#number(ifRevision) };
  }

  #isRejection(end: number): boolean {
    const error = this.#history.error(end);
    if (error?.code === 'cas-mismatch' || isRejectionError(error)) return true;
    const code = error?.code ?? 'no error code';
    this.#failures.set(code, (this.#failures.get(code) ?? 0) + 1);
    return false;
  }

  #number(revision: Reply['revision']): number | undefined {
    return revision === undefined ? undefined : this.#scale.numberOf(revision);
  }
}

function batchChanges(prefix: string, values: Json | undefined): Change[] {
  return Object.entries(values as Record<string, Json>).map(([name, value]) => ({
    key: prefix + name,
    value,
  }));
}

/** Undefined for a whole list. */
function pageOf(
  { limit, after, continues }: Request,
  { more }: Reply,
  entries: readonly Entry[],
): Page | undefined {
  const isCut = more ?? (limit !== undefined && entries.length >= limit);
  if (!isCut && after === undefined && continues !== true) return undefined;
  const keys = entries.map(({ key }) => key).sort();
  // An empty page does not say where it begins or ends, so it covers no key.
  if (keys.length === 0 && (isCut || continues === true)) return { after: '', last: '' };
  return { after, first: continues === true ? keys[0] : undefined, last: isCut ? keys.at(-1) : undefined };
}

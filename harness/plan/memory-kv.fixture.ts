// An adapter for a key-value store in memory, with revisions, watches and optional bugs. It runs in the time of the built-in simulator.

import type { StoreCall } from '../../cluster/adapter/adapter.ts';
import { storeSystem } from '../../cluster/adapter/store-system.ts';
import { idleNodes } from '../../cluster/built-in/simulator/idle-process.fixture.ts';
import { Stream } from '../core/random.ts';
import type { System } from '../core/system.ts';
import { type RunTime, realTime } from '../core/time/run-time.ts';

export type KvBug =
  | 'drops-compacted-delete'
  | 'drops-deletes'
  | 'dead-live-watch'
  | 'torn-batch'
  | 'repeats-event'
  | 'swaps-events'
  | 'splits-batch'
  | 'ignores-future-start'
  | 'early-progress'
  | 'stops-delivering'
  | 'ignores-prefix'
  | 'stale-get'
  | 'list-keeps-deleted'
  | 'list-key-by-key'
  | 'ignores-version'
  | 'reuses-revision';

export interface MemoryKvOptions {
  readonly bug?: KvBug;
  readonly versions?: 'revisions' | 'counters' | 'etags';
  /** What a delete returns; by default, `{ deleted, revision }`. */
  readonly deletes?: 'boolean';
  /** Added to every revision, which is then returned as a string. */
  readonly firstRevision?: string;
  readonly calls?: readonly string[];
  /** The share of writes whose reply is lost. */
  readonly lostShare?: number;
}

interface Change {
  readonly key: string;
  readonly value?: number | undefined;
  readonly revision: number;
  /** The number of puts since the key was created, from 0. */
  readonly counter: number;
}

class MemoryKv {
  time: RunTime = realTime;
  readonly #log: Change[] = [];
  readonly #options: MemoryKvOptions;
  readonly #random = Stream.of(1).source();
  #revision = 1;
  #compacted = 0;

  constructor(options: MemoryKvOptions) {
    this.#options = options;
  }

  async call({ f, key, value }: StoreCall): Promise<unknown> {
    await this.#pause();
    const result = f === 'list' ? await this.#list(key) : this.#execute(f, key, value);
    await this.#pause();
    if (this.#random.next() < (this.#options.lostShare ?? 0)) throw new Error('the reply was lost');
    return result;
  }

  async *watch(
    { key: prefix, value: { from, progress } }: StoreCall,
    signal: AbortSignal,
  ): AsyncGenerator<object, void, void> {
    const { bug } = this.#options;
    let next: number = from ?? this.#revision + 1;
    if (bug === 'ignores-future-start') next = Math.min(next, this.#revision + 1);
    yield { started: this.#revision };
    if (bug === 'dead-live-watch' && from === undefined) await this.time.sleep(1e6, signal);
    if (progress && bug === 'early-progress') yield { progress: this.#revision };
    while (!signal.aborted) {
      if (next < this.#compacted) return yield { compacted: this.#compacted };
      const revision = bug === 'stops-delivering' ? Math.min(this.#revision, 100) : this.#revision;
      const events = this.#log
        .filter((change) => change.revision >= next && change.revision <= revision)
        .filter(({ key }) => key.startsWith(prefix) || bug === 'ignores-prefix')
        .filter(
          ({ value, revision }) =>
            bug !== 'drops-compacted-delete' || value !== undefined || revision > this.#compacted,
        )
        .filter(({ value }) => bug !== 'drops-deletes' || value !== undefined)
        .map(({ key, value, revision }) => ({ key, value, revision }));
      if (bug === 'splits-batch') for (const event of events) yield { events: [event] };
      else if (events.length > 0) yield { events: bug === 'swaps-events' ? events.toReversed() : events };
      if (bug === 'repeats-event' && events.length > 0) yield { events: events.slice(-1) };
      if (progress && revision >= next) yield { progress: revision };
      next = Math.max(next, revision + 1);
      await this.time.sleep(30, signal);
    }
  }

  #execute(f: string, key: string, value: StoreCall['value']): unknown {
    const { bug } = this.#options;
    const found = this.#entry(key, f === 'get' && bug === 'stale-get' ? 5 : 0);
    if (f === 'get') return { value: found?.value, version: found?.version, ...this.#header() };
    if (f === 'compact') return void (this.#compacted = Math.max(this.#compacted, value));
    if (f === 'delete' && found === undefined && this.#options.deletes === 'boolean') return false;
    if (f === 'delete' && found === undefined) return { deleted: false, ...this.#header() };
    if (f === 'create' && found !== undefined) return false;
    if (
      f === 'update' &&
      (found === undefined || (found.version !== value.ifVersion && bug !== 'ignores-version'))
    )
      return false;
    if (bug !== 'reuses-revision' || this.#log.length % 50 !== 49) this.#revision++;
    const values = f === 'batch' ? value : { '': f === 'update' ? value.value : value };
    for (const [name, each] of Object.entries<number | undefined>(values)) {
      const counter = (this.#entry(key + name)?.counter ?? -1) + 1;
      this.#log.push({ key: key + name, value: each, revision: this.#revision, counter });
      if (f === 'batch' && bug === 'torn-batch' && this.#revision % 2 === 0)
        throw new Error('the disk is full');
    }
    if (f === 'delete') return this.#options.deletes === 'boolean' || { deleted: true, ...this.#header() };
    return this.#header() ?? { version: this.#entry(key)?.version };
  }

  async #list(prefix: string): Promise<object> {
    const { bug } = this.#options;
    const entries = [];
    for (const key of new Set(
      this.#log.map((change) => change.key).filter((key) => key.startsWith(prefix)),
    )) {
      if (bug === 'list-key-by-key') await this.time.sleep(150);
      const { value, version } =
        this.#entry(key) ?? (bug === 'list-keeps-deleted' ? this.#entry(key, 10) : undefined) ?? {};
      if (value !== undefined) entries.push({ key, value, version });
    }
    return { entries, atomic: true, ...this.#header() };
  }

  /** `lag`: the number of latest changes that are ignored. */
  #entry(key: string, lag = 0) {
    const last = this.#log.findLast((change, i) => change.key === key && i < this.#log.length - lag);
    if (last?.value === undefined) return undefined;
    const versions = {
      revisions: last.revision,
      counters: last.counter,
      etags: `"${(last.value * 7919) % 100_003}"`,
    };
    return { ...last, version: versions[this.#options.versions ?? 'revisions'] };
  }

  #header(): { revision: number } | undefined {
    return (this.#options.versions ?? 'revisions') === 'revisions' ? { revision: this.#revision } : undefined;
  }

  #pause(): Promise<void> {
    return this.time.sleep(1 + this.#random.integer(10));
  }
}

/** A copy in which every revision is replaced. `isValue`: the member `value` is one too. */
function shifted<T>(data: T, shift: (revision: bigint) => number | string, isValue = false): T {
  const names = [
    'revision',
    'version',
    'ifVersion',
    'from',
    'started',
    'progress',
    'compacted',
    ...(isValue ? ['value'] : []),
  ];
  const replace = (name: string, member: unknown): unknown =>
    names.includes(name) && (typeof member === 'number' || typeof member === 'string')
      ? shift(BigInt(member))
      : member;
  return data === undefined ? data : (JSON.parse(JSON.stringify(data), replace) as T);
}

export function memoryKv(options: MemoryKvOptions = {}): System {
  const store = new MemoryKv(options);
  const basic = ['get', 'put', 'create', 'update', 'delete', 'list'];
  const {
    versions = 'revisions',
    calls = versions === 'revisions' ? [...basic, 'batch', 'watch', 'compact'] : basic,
  } = options;
  const offset = options.firstRevision === undefined ? undefined : BigInt(options.firstRevision);
  const inward = (call: StoreCall): StoreCall =>
    offset === undefined
      ? call
      : shifted(call, (revision) => Math.max(1, Number(revision - offset)), call.f === 'compact');
  const outward = <T>(result: T): T =>
    offset === undefined ? result : shifted(result, (revision) => String(revision + offset));
  async function* watch(_: unknown, call: StoreCall, signal: AbortSignal): AsyncGenerator<object> {
    for await (const response of store.watch(inward(call), signal)) yield outward(response);
  }
  const execute = async (_: unknown, call: StoreCall): Promise<unknown> =>
    outward(await store.call(inward(call)));
  const functions = calls.map((f) => [f, f === 'watch' ? watch : execute]);
  const objects = { kv: Object.fromEntries(functions) };
  const adapter = storeSystem({ name: 'memory', start: () => ['true'], connect: async () => ({}), objects });
  return {
    ...adapter,
    ...idleNodes,
    start(node) {
      store.time = node.time ?? realTime;
      return idleNodes.start(node);
    },
  };
}

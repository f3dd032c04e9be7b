// Indexes the writes of a key-value history by key and value. A delete counts as a write of no value.

import { firstIndex } from '../../first-index.ts';
import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { registerKey } from '../register/register-model.ts';
import { batchValues, isKeyWrite, type Reply, replyOf, writtenValue } from './kv-calls.ts';

export interface Write {
  readonly key: string;
  /** Undefined for a delete. */
  readonly value: Json | undefined;
  readonly operation: Operation;
  readonly reply: Reply;
}

/** The writes that may have given one key one value. */
export interface Sources {
  /** The invocation of the first one. */
  readonly invokedAt: number;
  /** Numbers the sources of all keys from 0. */
  readonly id: number;
  count: number;
  hasBatch: boolean;
}

export interface KeyWrites {
  /** All that may have taken effect, by invocation. */
  readonly all: Write[];
  readonly byValue: Map<unknown, Sources>;
}

export class Writes {
  readonly byKey = new Map<string, KeyWrites>();
  /** Whether writes return revisions, and the version of a key is the revision of its last write. */
  readonly hasRevisions: boolean;
  readonly batchedKeys = new Set<string>();
  readonly #sortedKeys: readonly string[];
  #sourcesCount = 0;

  /** `operations`: by invocation, without definite failures. */
  constructor(operations: readonly Operation[]) {
    let hasRevisions = false;
    let hasOwnVersions = false;
    for (const operation of operations) {
      const { call, result } = operation;
      if (call.f !== 'batch' && !isKeyWrite(call.f)) continue;
      const reply = replyOf(call.f, result?.value);
      hasRevisions ||= reply.revision !== undefined;
      hasOwnVersions ||= reply.version !== undefined && Number(reply.version) !== reply.revision;
      if (call.f !== 'batch') this.#add({ key: call.key ?? '', value: writtenValue(call), operation, reply });
      else for (const [key, value] of batchValues(call)) this.#add({ key, value, operation, reply });
    }
    this.hasRevisions = hasRevisions && !hasOwnVersions;
    this.#sortedKeys = [...this.byKey.keys()].sort();
  }

  get sourcesCount(): number {
    return this.#sourcesCount;
  }

  /** Undefined if no write can have given the key this value. */
  of(key: string, value: Json | undefined): Sources | undefined {
    return this.byKey.get(key)?.byValue.get(registerKey(value));
  }

  /** The written keys that begin with the prefix. */
  keysUnder(prefix: string): readonly string[] {
    const keys = this.#sortedKeys;
    const start = firstIndex(keys.length, (i) => (keys[i] as string) >= prefix);
    let end = start;
    while (keys[end]?.startsWith(prefix) === true) end++;
    return keys.slice(start, end);
  }

  #add(write: Write): void {
    let writes = this.byKey.get(write.key);
    if (writes === undefined) this.byKey.set(write.key, (writes = { all: [], byValue: new Map() }));
    writes.all.push(write);
    const { call, invokedAt } = write.operation;
    const hasBatch = call.f === 'batch';
    if (hasBatch) this.batchedKeys.add(write.key);
    // A delete that found nothing shows that the key was absent, but did not make it so.
    if (write.reply.deleted === false) return;
    const value = registerKey(write.value);
    const sources = writes.byValue.get(value);
    if (sources === undefined) {
      writes.byValue.set(value, { invokedAt, id: this.#sourcesCount++, count: 1, hasBatch });
    } else {
      sources.count++;
      sources.hasBatch ||= hasBatch;
    }
  }
}

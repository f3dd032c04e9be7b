// Indexes the writes that may have taken effect, by key and value. A delete counts as a write of no value.

import type { Checkpoint } from '../../../budget/checkpoint.ts';
import { firstIndex } from '../../../first-index.ts';
import type { Json } from '../../../json.ts';
import { registerKey } from '../../register/register-model.ts';
import type { Change, KvCall } from '../specification/kv-history.ts';

export interface Write extends Change {
  readonly call: KvCall;
  /** The index of the call. */
  readonly index: number;
  /** The index among the changes of the call. */
  readonly position: number;
  /** Whether no other write stores this value in this key. */
  isUnique: boolean;
  /** The version that the write returned, or that a read of its unique value showed. */
  version: KvCall['version'];
}

export interface KeyWrites {
  /** By invocation. */
  readonly all: Write[];
  /** The first write of each value. */
  readonly byValue: Map<unknown, Write>;
  firstPut: Write | undefined;
}

export class Writes {
  readonly byKey = new Map<string, KeyWrites>();
  /** By the index of a call: its writes, in the order of its changes. */
  readonly byCall: (readonly Write[] | undefined)[];
  readonly #batches = new Map<number, ReadonlyMap<string, Write>>();
  #sortedKeys: readonly string[] | undefined;

  constructor(calls: readonly KvCall[], checkpoint?: Checkpoint) {
    this.byCall = calls.map((call, index) => {
      checkpoint?.();
      return mayWrite(call)
        ? call.changes.map((change, position) => this.#add(change, call, index, position))
        : undefined;
    });
  }

  /** The first write that may have given the key this value. */
  first(key: string, value: Json | undefined): Write | undefined {
    return this.byKey.get(key)?.byValue.get(registerKey(value));
  }

  /** What the call with this index wrote to the key. */
  of(index: number, key: string): Write | undefined {
    const writes = this.byCall[index] ?? [];
    if (writes.length === 1) return writes[0]?.key === key ? writes[0] : undefined;
    const batch = this.#batches.get(index) ?? new Map(writes.map((write) => [write.key, write]));
    this.#batches.set(index, batch);
    return batch.get(key);
  }

  /** The written keys that begin with the prefix. */
  keysUnder(prefix: string): readonly string[] {
    const keys = (this.#sortedKeys ??= [...this.byKey.keys()].sort());
    const start = firstIndex(keys.length, (i) => (keys[i] as string) >= prefix);
    let end = start;
    while (keys[end]?.startsWith(prefix) === true) end++;
    return keys.slice(start, end);
  }

  #add({ key, value }: Change, call: KvCall, index: number, position: number): Write {
    let writes = this.byKey.get(key);
    if (writes === undefined)
      this.byKey.set(key, (writes = { all: [], byValue: new Map(), firstPut: undefined }));
    const id = registerKey(value);
    const first = writes.byValue.get(id);
    // An absent key may also never have been written, so a delete is never the only explanation.
    const isUnique = first === undefined && value !== undefined;
    const write = { key, value, call, index, position, isUnique, version: call.version };
    if (first === undefined) writes.byValue.set(id, write);
    else first.isUnique = false;
    if (value !== undefined) writes.firstPut ??= write;
    writes.all.push(write);
    return write;
  }
}

function mayWrite({ changes, outcome, deleted }: KvCall): boolean {
  return changes.length > 0 && outcome !== 'rejected' && deleted !== false;
}

/** Whether the call certainly changed the store. A delete may have found nothing, unless it says otherwise. */
export function hasWritten(call: KvCall): boolean {
  return call.outcome === 'ok' && call.changes.length > 0 && (call.f !== 'delete' || call.deleted === true);
}

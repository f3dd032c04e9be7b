// Keeps a scenario and the workload on separate keys. A workload knows what it has written, and its checker may need unique values.

import type { Call, Op } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import type { MarkedCall } from '../../generator/marks.ts';

export class ScriptKeys {
  readonly #used = new Set<Json>();
  readonly reserved = new Set<Json>();

  observe(op: Op): void {
    if (op.type === 'invoke' && op.process !== 'nemesis') for (const key of keysOf(op)) this.#used.add(key);
  }

  /** Returns a key that the workload has used, and then reserves none. */
  reserve(call: Call): Json | undefined {
    const keys = keysOf(call);
    const taken = keys.find((key) => this.#used.has(key) && !this.reserved.has(key));
    if (taken === undefined) for (const key of keys) this.reserved.add(key);
    return taken;
  }

  /** Whether the workload must leave out this call. Its final reads change nothing. */
  excludes({ call, added }: MarkedCall): boolean {
    return added !== 'final' && keysOf(call).some((key) => this.reserved.has(key));
  }
}

/** A transaction has a key in each micro-operation. */
function keysOf({ f, key, value }: Call): readonly Json[] {
  if (f !== 'txn' || !Array.isArray(value)) return key === undefined ? [] : [key];
  return value.flatMap((part: Json) => (Array.isArray(part) ? (part.slice(1, 2) as Json[]) : []));
}

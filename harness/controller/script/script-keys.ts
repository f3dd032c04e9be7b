// Keeps a scenario and the workload on separate keys. A workload knows what it has written, and its checker may need unique values.

import { type Call, type Op } from '../../../checkers/history/operation.ts';
import type { MarkedCall } from '../../generator/marks.ts';

export class ScriptKeys {
  readonly #used = new Set<string>();
  readonly #reserved = new Set<string>();
  /** Those that the script has passed as the `key` of a call. */
  readonly named = new Set<string>();

  observe(op: Op): void {
    if (op.type === 'invoke' && op.process !== 'nemesis') for (const key of keysOf(op)) this.#used.add(key);
  }

  /** Returns a key that the workload has used, and then reserves none. */
  reserve(call: Call): string | undefined {
    const keys = keysOf(call);
    const taken = keys.find((key) => this.#used.has(key) && !this.#reserved.has(key));
    if (taken !== undefined) return taken;
    for (const key of keys) this.#reserved.add(key);
    if (call.key !== undefined) this.named.add(call.key);
    return undefined;
  }

  /** Whether the workload must leave out this call. Its final reads change nothing. */
  excludes({ call, added }: MarkedCall): boolean {
    return added !== 'final' && keysOf(call).some((key) => this.#reserved.has(key));
  }
}

/** A transaction has a key in each micro-operation. */
function keysOf({ f, key, value }: Call): readonly string[] {
  if (f !== 'txn' || !Array.isArray(value)) return key === undefined ? [] : [key];
  return value.flatMap((part: unknown) => (Array.isArray(part) ? String(part[1]) : []));
}

// The replicated state machine: registers with read, write and compare-and-set.
import { createHash } from 'node:crypto';

export class Machine {
  #values = new Map();

  apply({ op, key, value, from, to }) {
    if (op === 'read') return this.#values.get(key) ?? null;
    if (op === 'cas' && this.#values.get(key) !== from) return false;
    this.#values.set(key, op === 'cas' ? to : value);
    return true;
  }

  dump() {
    return Object.fromEntries(this.#values);
  }

  hash() {
    return createHash('sha256').update(JSON.stringify([...this.#values].sort())).digest('hex');
  }

  restore(data) {
    this.#values = new Map(Object.entries(data));
  }
}

import { crc32 } from 'node:zlib';

/** The keys, and the last call of each session, so that a retried call takes effect once. */
export class StateMachine {
  #values = new Map();
  #sessions = new Map();

  get(key) {
    return this.#values.get(key) ?? null;
  }

  apply({ session, sequence, ...operation }) {
    const last = this.#sessions.get(session);
    // A session has one call at a time, so nobody waits for the result of an earlier one.
    if (last && sequence <= last.sequence) return last.result;
    const result = this.#execute(operation);
    this.#sessions.set(session, { sequence, result });
    return result;
  }

  #execute({ f, key, expected, value }) {
    if (f === 'cas' && (!this.#values.has(key) || this.#values.get(key) !== expected)) return false;
    if (f === 'delete') this.#values.delete(key);
    else this.#values.set(key, value);
    return true;
  }

  hash() {
    return this.#values.entries().reduce((sum, pair) => sum + crc32(JSON.stringify(pair)), 0);
  }

  save() {
    return { values: [...this.#values], sessions: [...this.#sessions] };
  }

  restore({ values, sessions }) {
    this.#values = new Map(values);
    this.#sessions = new Map(sessions);
  }
}

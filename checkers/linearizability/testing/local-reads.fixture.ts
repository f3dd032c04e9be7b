// Generates the history of registers whose leader, n1, makes all changes, while each node answers reads from its own copy.

import { History, type NewOp } from '../../history/history.ts';
import { phase } from '../../history/scripted-history.fixture.ts';
import type { Json } from '../../json.ts';
import { Dice } from './random-model-history.fixture.ts';

type Value = number | undefined;
type Completion = Pick<NewOp, 'type' | 'value' | 'found'>;
/** Each `yield` lets the other clients run. */
type Steps = Generator<undefined, void>;

const nodes = ['n1', 'n2', 'n3'];
const clients = 5;

export class LocalReadStore {
  readonly #dice: Dice;
  readonly #ops: NewOp[] = [];
  /** By key: all of its values, and the index of the one that each follower has. */
  readonly #keys = new Map<string, { readonly values: Value[]; readonly applied: Map<string, number> }>();
  #time = 0;
  #unique = 0;
  #processes = 0;

  constructor(seed: number) {
    this.#dice = new Dice(seed);
  }

  history(): History {
    return History.of(this.#ops);
  }

  beginPhase(name: 'main' | 'final'): void {
    for (const op of phase(name)) this.#record(op);
  }

  /** Concurrent calls. One change in four is a delete, and one in twenty of the `timeouts` has an unknown outcome. */
  runClients(keys: readonly string[], callsPerClient: number, timeouts: readonly string[]): void {
    const running = Array.from({ length: clients }, () => this.#client(keys, callsPerClient, timeouts));
    while (running.length > 0) {
      const at = this.#dice.below(running.length);
      if (running[at]?.next().done === true) running.splice(at, 1);
    }
  }

  change(key: string, f: 'write' | 'delete'): void {
    const value = f === 'write' ? ++this.#unique : undefined;
    this.call('n1', key, f, value, () => this.#store(key, value));
  }

  /** A read that a follower answers without applying anything. */
  readLagging(key: string): void {
    this.call('n3', key, 'read', undefined, () => this.#read('n3', key, 0));
  }

  /** Each node catches up, and is read. */
  readEverywhere(key: string): void {
    for (const node of nodes) this.call(node, key, 'read', undefined, () => this.#read(node, key, Infinity));
  }

  /** All nodes forget the last change. */
  loseLastChange(key: string): void {
    const { values, applied } = this.#stateOf(key);
    values.pop();
    for (const node of nodes) applied.set(node, values.length - 1);
  }

  /** A call that no other overlaps. */
  call(node: string, key: string, f: string, value: Json | undefined, respond: () => Completion): void {
    Array.from(this.#steps({ process: this.#processes++, node, key, f }, value, respond));
  }

  *#client(keys: readonly string[], calls: number, timeouts: readonly string[]): Steps {
    for (let i = 0; i < calls; i++) {
      const key = keys[this.#dice.below(keys.length)] as string;
      const node = nodes[this.#dice.below(nodes.length)] as string;
      const f = ['read', 'read', 'read', 'read', 'write', 'write', 'cas', 'delete'][
        this.#dice.below(8)
      ] as string;
      const call = { process: this.#processes++, node, key, f };
      if (f === 'read') {
        yield* this.#steps(call, undefined, () => this.#read(node, key, this.#dice.below(3)));
        continue;
      }
      const from = this.#stateOf(key).values.at(-1) ?? 0;
      const to = f === 'delete' ? undefined : ++this.#unique;
      yield* this.#steps(call, f === 'cas' ? [from, to ?? null] : to, () => {
        const done = f === 'cas' ? this.#compareAndSet(key, from, to) : this.#store(key, to);
        return timeouts.includes(f) && this.#dice.below(20) === 0 ? { type: 'info' } : done;
      });
    }
  }

  *#steps(call: Omit<NewOp, 'type' | 'time'>, value: Json | undefined, respond: () => Completion): Steps {
    this.#record({ ...call, type: 'invoke', ...(value !== undefined && { value }) });
    yield;
    const completion = respond();
    yield;
    this.#record({ ...call, ...completion });
  }

  #record(op: Omit<NewOp, 'time'>): void {
    this.#time += 1e6 * (1 + this.#dice.below(20));
    this.#ops.push({ ...op, time: this.#time });
  }

  /** A follower first applies up to `count` changes. */
  #read(node: string, key: string, count: number): Completion {
    const { values, applied } = this.#stateOf(key);
    const at = Math.min(values.length - 1, node === 'n1' ? Infinity : (applied.get(node) ?? 0) + count);
    applied.set(node, at);
    const value = values[at];
    return { type: 'ok', ...(value !== undefined && { value }) };
  }

  #compareAndSet(key: string, from: number, to: Value): Completion {
    const value = this.#stateOf(key).values.at(-1);
    if (value === from) return this.#store(key, to);
    return { type: 'fail', found: value === undefined ? {} : { value } };
  }

  #store(key: string, value: Value): Completion {
    this.#stateOf(key).values.push(value);
    return { type: 'ok' };
  }

  #stateOf(key: string) {
    const state = this.#keys.get(key) ?? { values: [undefined], applied: new Map<string, number>() };
    this.#keys.set(key, state);
    return state;
  }
}

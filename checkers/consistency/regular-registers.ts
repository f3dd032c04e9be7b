// Checks that registers are regular, in one pass. A read is right if some write of its value began before the read ended, and had
// not completed when the newest write began that was acknowledged before the read.

import type { Checkpoint } from '../budget/checkpoint.ts';
import { ABSENT, FAIL, INVOKE, NEMESIS, NO_PAIR, typeCode } from '../history/columns.ts';
import type { History } from '../history/history.ts';
import { findUnsupportedCall } from './object-kind.ts';
import type { RecordingSettings } from './objects.ts';
import { RegisterWrites } from './register-writes.ts';
import type { CheckedReads, OvertakenRead, WrongRead } from './wrong-read.ts';

/** Returns the reason if the history cannot be checked, as a clause that fits after "because". By default all keys are checked. */
export function checkRegularRegisters(
  history: History,
  initial: RecordingSettings['initial'],
  checkpoint: Checkpoint,
  onlyKey?: string,
): CheckedReads | string {
  const { columns, dictionary, found } = history.raw;
  const { type, process, partner, f, key, value } = columns;
  const [READ, WRITE, CAS, DELETE] = ['read', 'write', 'cas', 'delete'].map((name) =>
    dictionary.intern(name),
  );
  const registers = new Registers(history, initial);
  /** By invocation: the newest write on its key that had been acknowledged by then. */
  const newestAt = new Int32Array(type.length);
  const only = onlyKey === undefined ? undefined : dictionary.intern(onlyKey);
  let operations = 0;
  for (let index = 0; index < type.length; index++) {
    if (process[index] === NEMESIS) continue;
    const isInvocation = type[index] === INVOKE;
    const id = isInvocation ? index : partner[index]!;
    if (only !== undefined && key[id] !== only) continue;
    checkpoint();
    const isRead = f[id] === READ;
    const isCas = f[id] === CAS;
    const expected = isCas ? dictionary.member(value[id]!, 0) : NO_PAIR;
    const written = isCas ? dictionary.member(value[id]!, 1) : value[id]!;
    // A cas from a value to the same value only reads.
    const writes = !isRead && written !== expected;
    if (isInvocation) {
      if (!(isRead || (isCas ? expected !== NO_PAIR : f[id] === (written === ABSENT ? DELETE : WRITE))))
        return findUnsupportedCall(history, 'register') as string;
      if (isRead || isCas) newestAt[id] = registers.writes.newest(key[id]!);
      if (writes) registers.writes.begin(id, written);
      operations++;
    } else if (type[index] === typeCode.ok) {
      if (isRead || isCas) registers.observe(id, isRead ? value[index]! : expected, newestAt[id]!);
      if (writes) registers.writes.acknowledge(id);
    } else if (type[index] === FAIL) {
      const seen = isRead || isCas ? found.get(index) : undefined;
      if (seen === undefined) operations--;
      else registers.observe(id, seen, newestAt[id]!);
    }
  }
  return { operations, wrong: [...registers.wrong.values()], overtaken: registers.overtaken };
}

/** Keys and values are dictionary numbers. */
class Registers {
  readonly wrong = new Map<WrongRead['kind'], WrongRead>();
  readonly overtaken: OvertakenRead[] = [];
  readonly writes: RegisterWrites;
  readonly #history: History;
  readonly #key: Int32Array;
  /** Undefined if it is unknown. The first read that needs it then decides it for its key. */
  readonly #initial: number | undefined;
  readonly #initialByKey = new Map<number, { readonly read: number; readonly value: number }>();
  /** The write that the first stale read missed, until another read returns its value; otherwise -1. */
  #missed = -1;

  constructor(history: History, initial: RecordingSettings['initial']) {
    this.#history = history;
    this.#key = history.raw.columns.key;
    this.#initial = initial === 'unknown' ? undefined : history.raw.dictionary.intern(initial?.value);
    this.writes = new RegisterWrites(history.raw.columns);
  }

  /** To be called when the read ends. `newer`: the newest write when it began. */
  observe(read: number, value: number, newer: number): void {
    const key = this.#key[read]!;
    const missed = this.#missed;
    if (missed !== -1 && this.#key[missed] === key && this.writes.valueOf(missed) === value)
      this.#noteWitness(read);
    if (this.writes.endsAfter(key, value, newer)) return;
    const { unknown } = this.writes.origins(key, value);
    if (unknown !== undefined) return void this.overtaken.push({ read, write: unknown });
    if (newer === -1 && this.#initial === undefined && !this.#initialByKey.has(key))
      this.#initialByKey.set(key, { read, value });
    const isInitial = value === (this.#initial ?? this.#initialByKey.get(key)?.value ?? value);
    if (!isInitial || newer !== -1) this.#report(read, value, newer, isInitial);
  }

  #report(read: number, value: number, newer: number, isInitial: boolean): void {
    const key = this.#key[read]!;
    const { source, failed } = this.writes.origins(key, value);
    const seen = { read, value: this.#history.raw.dictionary.get(value) };
    const firstRead = this.#initialByKey.get(key)?.read;
    const wrong: WrongRead =
      source !== undefined || isInitial
        ? { ...seen, kind: 'overwritten', newer, source }
        : failed === undefined
          ? { ...seen, kind: 'unwritten', firstRead }
          : { ...seen, kind: 'failed', failed, firstRead };
    if (this.wrong.has(wrong.kind)) return;
    this.wrong.set(wrong.kind, wrong);
    if (wrong.kind === 'overwritten') this.#missed = newer;
  }

  #noteWitness(witness: number): void {
    const stale = this.wrong.get('overwritten');
    if (stale?.kind === 'overwritten') this.wrong.set(stale.kind, { ...stale, witness });
    this.#missed = -1;
  }
}

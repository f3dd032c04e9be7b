// A map of registers by key. Deterministic: the same commands in the same order give the same results and state on every
// node.

import { canonicalJson, type Json } from '../../../checkers/json.ts';
import type { RegisterCommand } from './command.ts';
import { Digest } from './digest.ts';
import {
  type Content,
  execute,
  executeAll,
  type Found,
  type OperationResult,
  type TransactionResult,
} from './operation.ts';
import { SetDigest } from './set-digest.ts';

export type { Found } from './operation.ts';

export type RegisterResult = Exclude<OperationResult, { kind: 'found' | 'deleted' }> | TransactionResult;

/** A register in a snapshot. The version is omitted if it is 0. */
export type RegisterRecord = readonly [key: string, value: Json, version?: number];

export class RegisterMap {
  // A Map, because clients choose the keys, "__proto__" included.
  readonly #contents = new Map<string, Content>();
  #version: number;
  readonly #digest: SetDigest<string>;

  /** Restores registers from {@link entries} and {@link version}. */
  constructor(records: Iterable<RegisterRecord> = [], version = 0) {
    for (const [key, value, changedAt = 0] of records) this.#contents.set(key, { value, version: changedAt });
    this.#version = version;
    this.#digest = new SetDigest((key) => {
      const content = this.#contents.get(key);
      return content && canonicalJson(recordOf(key, content) as readonly Json[]);
    }, this.#contents.keys());
  }

  get size(): number {
    return this.#contents.size;
  }

  /** The version of the latest change. 0 before the first transaction: no versions are counted. */
  get version(): number {
    return this.#version;
  }

  content(key: string): Content {
    return this.#contents.get(key) ?? {};
  }

  read(key: string): Found {
    const { value } = this.content(key);
    return value === undefined ? {} : { value };
  }

  apply(command: RegisterCommand): RegisterResult {
    // Logs of early versions have no transactions, so their replay gives the state that their snapshots have.
    if (this.#version > 0 || command.op === 'txn') this.#version += 1;
    if (command.op === 'txn') {
      const [result, changes] = executeAll(command, (key) => this.content(key), this.#version);
      for (const [key, content] of changes) this.#set(key, content);
      return result;
    }
    const [result, changed] = execute(command, this.content(command.key), this.#version);
    if (changed !== undefined) this.#set(command.key, changed);
    return result as RegisterResult;
  }

  /** A copy of the current registers, in the same order on every node. */
  entries(): readonly RegisterRecord[] {
    return [...this.#contents].map(([key, content]) => recordOf(key, content));
  }

  /** 16 hexadecimal digits, independent of the order in which keys were written. */
  hash(): string {
    const contents = this.#digest.hex();
    return this.#version === 0 ? contents : new Digest().add(`${contents} ${this.#version}`).hex;
  }

  #set(key: string, content: Content): void {
    if (content.value === undefined) this.#contents.delete(key);
    else this.#contents.set(key, content);
    this.#digest.touch(key);
  }
}

function recordOf(key: string, { value = null, version = 0 }: Content): RegisterRecord {
  return version === 0 ? [key, value] : [key, value, version];
}

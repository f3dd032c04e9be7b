// Finds the acknowledged writes that some final reads have not shown. Pure.

import type { Checkpoint } from '../budget/checkpoint.ts';
import { maxOf } from '../extremes.ts';
import type { Op, Process } from '../history/operation.ts';
import { canonicalJson, type Json, sameValue } from '../json.ts';
import { pushTo } from '../push-to.ts';
import { type MicroOperation, microOperations } from './micro-operation.ts';

export interface MissingWrite {
  readonly write: MicroOperation;
  /** The completion of its transaction. */
  readonly writer: Pick<Op, 'index' | 'process' | 'f'>;
  /** The last final read of its key. Absent if none has succeeded. */
  readonly read?: FinalRead;
}

interface FinalRead {
  readonly reader: Op;
  readonly found: Json;
  /** It found what the key held before any write. */
  readonly isUnwritten: boolean;
}

interface Written extends MissingWrite {
  readonly invokedAt: number;
}

export interface ReadOptions {
  /** Any later read can show a write, but only a final one can miss it. By default all are final. */
  readonly isFinal?: (completion: Op) => boolean;
  /** The value of a register that was never written. */
  readonly initial?: Json | undefined;
  readonly checkpoint?: Checkpoint;
}

export class AcknowledgedWrites {
  readonly count: number = 0;
  /** By key, in order of acknowledgement. */
  readonly #writes = new Map<string, Written[]>();
  /** By key and value, how many transactions may have written it to a register. */
  readonly #attempts = new Map<string, number>();
  /** The keys that an operation has tried to delete. A read of nothing then misses no write. */
  readonly #deleted = new Set<string>();

  /** All calls are transactions. Only the writes that were acknowledged before the index `end` count. */
  constructor(ops: Iterable<Op>, end = Infinity) {
    const invocations = new Map<Process, Op>();
    for (const op of ops) {
      const { type, index, process, f } = op;
      if (process === 'nemesis') continue;
      if (type === 'invoke') invocations.set(process, op);
      const invocation = invocations.get(process);
      if (type === 'invoke') this.#countAttempts(op, 1);
      else if (type === 'fail' && invocation !== undefined) this.#countAttempts(invocation, -1);
      if (index >= end) continue;
      const [writer, invokedAt] = [{ index, process, f }, invocation?.index ?? -1];
      for (const write of stepsOf(op)) {
        if (write.name === 'r') continue;
        pushTo(this.#writes, canonicalJson(write.key), { write, writer, invokedAt });
        this.count++;
      }
    }
  }

  #countAttempts({ f, key = '', value, index }: Op, change: 1 | -1): void {
    const steps = microOperations(value, index);
    if (steps.length === 0 && ['delete', 'write', 'cas'].includes(f)) this.#deleted.add(canonicalJson(key));
    for (const step of steps) {
      if (step.name !== 'w') continue;
      const id = canonicalJson([step.key, step.value]);
      this.#attempts.set(id, (this.#attempts.get(id) ?? 0) + change);
    }
  }

  /** `final` has completions. A key that they have not read lacks all of its writes. */
  missingFrom(final: readonly Op[], options: ReadOptions = {}): readonly MissingWrite[] {
    const { isFinal = () => true, initial = null, checkpoint } = options;
    const readsByKey = new Map<string, { readonly step: MicroOperation; readonly reader: Op }[]>();
    for (const reader of final) {
      checkpoint?.();
      for (const step of stepsOf(reader))
        if (step.name === 'r') pushTo(readsByKey, canonicalJson(step.key), { step, reader });
    }
    const missing: MissingWrite[] = [];
    for (const [key, writes] of this.#writes) {
      const reads = readsByKey.get(key) ?? [];
      const last = reads.findLast(({ reader }) => isFinal(reader));
      const found = last?.step.value ?? null;
      const read = last && { reader: last.reader, found, isUnwritten: isUnwritten(found, initial) };
      const values = reads.map(({ step }) => step.value);
      for (const each of read === undefined ? writes : this.#unseen(writes, values, initial)) {
        checkpoint?.();
        missing.push(read === undefined ? each : { ...each, read });
      }
    }
    return missing;
  }

  #unseen(writes: readonly Written[], values: readonly Json[], initial: Json): readonly Written[] {
    const { name, key } = (writes[0] as Written).write;
    if (name === 'append') return missingElements(writes, values);
    const deletes = Number(this.#deleted.has(canonicalJson(key)));
    const attemptsOf = (value: Json): number =>
      value === null ? deletes : (this.#attempts.get(canonicalJson([key, value])) ?? 0);
    return missingValues(writes, values, initial, attemptsOf);
  }
}

function isUnwritten(value: Json, initial: Json): boolean {
  return value === null || sameValue(value, initial);
}

function missingElements(appends: readonly Written[], lists: readonly Json[]): readonly Written[] {
  const seen = new Set(
    lists.flatMap((list) => (Array.isArray(list) ? (list as readonly Json[]).map(canonicalJson) : [])),
  );
  return appends.filter(({ write }) => !seen.has(canonicalJson(write.value)));
}

/** A read misses a write if it finds nothing, or a value that was acknowledged before that write began. */
function missingValues(
  writes: readonly Written[],
  values: readonly Json[],
  initial: Json,
  attemptsOf: (value: Json) => number,
): readonly Written[] {
  const acknowledgedAt = new Map(
    writes.map(({ write, writer }) => [canonicalJson(write.value), writer.index]),
  );
  const writtenBy = (value: Json): number => {
    const isInitial = isUnwritten(value, initial);
    // A value that was written twice, or that is also the initial one, may be the later write's.
    if (attemptsOf(value) > (isInitial ? 0 : 1)) return Infinity;
    return isInitial ? -1 : (acknowledgedAt.get(canonicalJson(value)) ?? Infinity);
  };
  const newest = maxOf(values.map(writtenBy));
  return writes.filter(({ invokedAt }) => invokedAt > newest);
}

function stepsOf({ type, process, value, index }: Op): readonly MicroOperation[] {
  return type === 'ok' && process !== 'nemesis' ? microOperations(value, index) : [];
}

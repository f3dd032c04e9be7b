// Converts operations on registers, sets or lists to the form that the transaction algorithms check.

import type { History } from '../history/history.ts';
import { hasOperation } from '../history/operation-kinds.ts';
import type { Json } from '../json.ts';
import { withoutNilReads } from '../linearizability/explain/nil-reads.ts';
import { keyText } from '../transactions/explain/value-text.ts';
import { type RegisterReads, registerReads } from '../transactions/registers/register-reads.ts';
import type { TransactionTable } from '../transactions/transaction-table.ts';
import { withoutKeys } from '../transactions/without-repeated-writes.ts';
import { Writers } from '../transactions/writers.ts';
import { type ElementTable, elementTable } from './element-table.ts';
import { hasDeletingCas, withTombstones } from './guess-deletes.ts';
import { findUnsupportedCall, type ObjectKind } from './object-kind.ts';
import { registerTable } from './register-table.ts';
import { findInitialValues } from './unknown-start.ts';

/** Assumptions about what a recording does not specify. The linearizability check uses the same settings. */
export interface RecordingSettings {
  /** The content of each object before the history, as the model takes it. Absent: none. */
  readonly initial?: { readonly value: Json } | 'unknown' | undefined;
  /** The meaning of a read that returned nothing. */
  readonly nilReads?: 'absent' | 'unknown' | undefined;
  /** Whether process numbers fail to identify the client that made a call. */
  readonly areClientsUnknown?: boolean | undefined;
}

export interface Objects extends ElementTable {
  readonly kind: ObjectKind;
  /** Which write each read saw. */
  readonly reads: RegisterReads;
  /**
   * If the initial state is unknown: the registers that may have started with any value, even one that the
   * history writes.
   */
  readonly anyStart?: ReadonlySet<number>;
  /**
   * Why a guarantee that holds for these operations may not hold for the whole history, as a clause that fits
   * after "because".
   */
  readonly caveat?: string;
  /** Registers with deletes are left out. This includes them, with a guess at what their reads saw. */
  readonly withDeletes?: () => Objects | string;
  /** Set for such a guess, which can only show that a guarantee holds. */
  readonly isGuess?: boolean;
}

/** Returns the reason if nothing can be checked. */
export function objectsOf(
  recorded: History,
  kind: ObjectKind,
  { initial, nilReads, areClientsUnknown = false }: RecordingSettings = {},
): Objects | string {
  const history = nilReads === 'unknown' ? withoutNilReads(recorded) : recorded;
  const refusal = findUnsupportedCall(history, kind);
  if (refusal !== undefined) return refusal;
  const start = typeof initial === 'object' ? initial.value : undefined;
  const whole =
    kind === 'register'
      ? { table: registerTable(history, initial), inOrder: [], shownBy: [] }
      : elementTable(history, kind, (start ?? []) as readonly Json[]);
  if (whole === undefined) return 'there are too many elements';
  const { repeated, ...known } = withoutRepeatedWrites(whole, kind);
  const { table } = known;
  // Without known clients there are no sessions, so each call gets its own process.
  if (areClientsUnknown) for (let t = 0; t < table.size; t++) table.process[t] = t;
  const hasDeletes =
    repeated !== undefined && (hasOperation(history, ({ f }) => f === 'delete') || hasDeletingCas(history));
  const withDeletes = () => objectsOf(withTombstones(history), kind, { initial, areClientsUnknown });
  const caveat =
    (hasDeletes ? 'a read of an absent key may or may not have seen its delete' : repeated) ??
    (areClientsUnknown ? 'the history does not identify its clients (add a process column)' : undefined);
  return {
    ...known,
    kind,
    ...(initial === 'unknown' ? { anyStart: findInitialValues(table) } : {}),
    reads: registerReads(table),
    ...(caveat === undefined ? {} : { caveat }),
    ...(hasDeletes && { withDeletes }),
  };
}

/** Leaves out objects with a write that cannot be distinguished from others. */
function withoutRepeatedWrites(
  whole: ElementTable,
  kind: ObjectKind,
): ElementTable & { readonly repeated?: string } {
  const repeated = repeatedWrites(whole.table);
  const [first] = repeated;
  if (first === undefined) return whole;
  const { opKey, opValue, codes } = whole.table;
  const key = whole.table.keyName(opKey[first]!);
  const [value, name] =
    kind === 'register' ? [codes.valueOf(opValue[first]!), key] : [...(key as Json[])].reverse();
  return {
    table: withoutKeys(whole.table, new Set(repeated.map((op) => opKey[op]!))),
    inOrder: [],
    shownBy: [],
    repeated: `${keyText(value!)} was written more than once${name === null ? '' : ` to ${keyText(name!)}`}`,
  };
}

/**
 * Finds writes of a value that was written before or is the initial value: a read of it does not identify its
 * writer.
 */
function repeatedWrites(table: TransactionTable): readonly number[] {
  const repeated = [...new Writers(table).repeated];
  for (let op = 0; op < table.opCount; op++) {
    if (table.isWrite[op] === 1 && table.opValue[op] === table.initial) repeated.push(op);
  }
  return repeated;
}

// Converts operations on registers, sets or lists to the form that the transaction algorithms check.

import type { History } from '../history/history.ts';
import { hasOperation } from '../history/operation-kinds.ts';
import type { Json } from '../json.ts';
import { withoutNilReads } from '../linearizability/explain/nil-reads.ts';
import { keyText } from '../transactions/explain/value-text.ts';
import { registerReads } from '../transactions/registers/register-reads.ts';
import type { TransactionTable } from '../transactions/transaction-table.ts';
import { withoutKeys } from '../transactions/without-repeated-writes.ts';
import { Writers } from '../transactions/writers.ts';
import { type ElementTable, elementTable } from './element-table.ts';
import { hasDeletingCas, withTombstones } from './guess-deletes.ts';
import { findUnsupportedCall, type ObjectKind } from './object-kind.ts';
import { registerTable } from './register-table.ts';
import type { Operations } from './select-rows.ts';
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

export interface Objects extends Operations {
  readonly kind: ObjectKind;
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

/** The last conversion of each history. The verdict's remarks ask for it again, but it is too large to keep for long. */
const conversions = new WeakMap<History, { readonly request: string; readonly objects: WeakRef<Objects> }>();

/** Returns the reason if nothing can be checked. */
export function objectsOf(
  history: History,
  kind: ObjectKind,
  settings: RecordingSettings = {},
): Objects | string {
  const request = JSON.stringify([
    kind,
    settings.initial,
    settings.nilReads,
    settings.areClientsUnknown === true,
  ]);
  const last = conversions.get(history);
  const objects =
    (last?.request === request ? last.objects.deref() : undefined) ?? convert(history, kind, settings);
  if (typeof objects === 'object') conversions.set(history, { request, objects: new WeakRef(objects) });
  return objects;
}

function convert(
  recorded: History,
  kind: ObjectKind,
  { initial, nilReads, areClientsUnknown = false }: RecordingSettings,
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
  const writers = new Writers(whole.table);
  const { repeated, ...known } = withoutRepeatedWrites(whole, writers, kind);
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
    reads: registerReads(table, table === whole.table ? writers : undefined),
    ...(caveat === undefined ? {} : { caveat }),
    ...(hasDeletes && { withDeletes }),
  };
}

/** Leaves out objects with a write that cannot be distinguished from others. */
function withoutRepeatedWrites(
  whole: ElementTable,
  writers: Writers,
  kind: ObjectKind,
): ElementTable & { readonly repeated?: string } {
  const repeated = repeatedWrites(whole.table, writers);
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
function repeatedWrites(table: TransactionTable, writers: Writers): readonly number[] {
  const repeated = [...writers.repeated];
  for (let op = 0; op < table.opCount; op++) {
    if (table.isWrite[op] === 1 && table.opValue[op] === table.initial) repeated.push(op);
  }
  return repeated;
}

// The steps from a file's operations to the calls that a checker knows. `faultline check` and the library both take them.

import { objectKind } from '../consistency/object-kind.ts';
import type { RecordingSettings } from '../consistency/objects.ts';
import { withAssumedOutcomes } from '../formats/calls/assumed-outcomes.ts';
import { withKnownCalls } from '../formats/calls/known-calls.ts';
import { withoutRepeatedElements } from '../formats/calls/repeated-elements.ts';
import { withCustomFields, withKnownFields } from '../formats/fields/known-fields.ts';
import { checkable } from '../formats/read-history-file.ts';
import { nameTransactions } from '../formats/records/name-transactions.ts';
import type { History } from '../history/history.ts';
import type { LoadedHistory, ReadOptions } from '../history/history-reader.ts';
import { type RefusedOperation, refusedOperation } from '../objects/refused-operation.ts';
import type { Answers } from '../readings/questions.ts';
import type { Reading } from '../readings/reading.ts';
import { type BuiltInChecker, refusalsOf } from '../registry.ts';

/** What the user has said about a file and its check. */
export interface RecordedOptions extends Pick<RecordingSettings, 'initial' | 'nilReads'> {
  /** The file's name for messages. */
  readonly file: string;
  readonly read: ReadOptions;
  readonly assume?: Answers | undefined;
  readonly allow?: readonly string[] | undefined;
  readonly hasCustomModel: boolean;
  /** Whether the model's values may come with versions. */
  readonly hasVersions: boolean;
}

/** Applies the extra fields. Throws a HistoryFileError. */
export function withFields(
  recorded: LoadedHistory,
  { file, hasCustomModel }: Pick<RecordedOptions, 'file' | 'hasCustomModel'>,
  reading: Reading,
): LoadedHistory {
  return hasCustomModel ? withCustomFields(recorded) : withKnownFields(recorded, file, reading);
}

/** What all readings of the calls share. `recorded` has its fields applied. Throws a HistoryFileError. */
export function withSettledCalls(recorded: LoadedHistory, options: RecordedOptions): LoadedHistory {
  const { file, read, assume, hasCustomModel, hasVersions } = options;
  const clean = checkable(recorded, file, {
    ...read,
    versioned: read.versioned ?? (hasVersions ? 'detect' : undefined),
    nullIsValue: read.nullIsValue === true || startsAtNull(options) || hasCustomModel,
  });
  return withAssumedOutcomes({ ...clean, history: nameTransactions(clean.history) }, assume);
}

/** A history under one reading, in the terms of its checker. */
export interface KnownCalls {
  readonly loaded: LoadedHistory;
  readonly spec: BuiltInChecker;
  /** Undefined if every key is absent at the start, even if the user has called that null. */
  readonly initial: RecordedOptions['initial'];
}

/** Throws a HistoryFileError. */
export function knownCalls(
  settled: LoadedHistory,
  spec: BuiltInChecker,
  reading: Reading,
  options: RecordedOptions,
): KnownCalls {
  const { file, initial, nilReads, allow } = options;
  // An initial value may stand for an absent key, and a broker may say "empty" while messages are in flight.
  const doubtsErrors = typeof initial === 'object' || spec.checker === 'queue';
  const known = withKnownCalls(settled, file, objectOf(spec), { nilReads, reading, doubtsErrors });
  const loaded = allow === undefined ? known : withoutRepeatedElements(known);
  const startsAbsent = loaded.isNullAbsent === true && startsAtNull(options);
  return { loaded, spec, initial: startsAbsent ? undefined : initial };
}

function startsAtNull({ initial }: RecordedOptions): boolean {
  return typeof initial === 'object' && initial.value === null;
}

/** The name of the model, or of the object that the checker is for. */
export function objectOf(spec: BuiltInChecker): string {
  return spec.checker === 'linearizable' || spec.checker === 'consistency' ? spec.model : spec.checker;
}

/** The first operation whose call or result the checker does not know. A violation proves nothing if there is one. */
export function findRefused(history: History, spec: BuiltInChecker): RefusedOperation | undefined {
  const refuses = refusalsOf(spec);
  const takesAnyValue = 'model' in spec && objectKind(spec.model ?? '') === 'register';
  return refuses && refusedOperation(history, refuses, { takesAnyValue });
}

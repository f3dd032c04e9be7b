// Other tools name an object's calls differently, or write their values in another form. This module converts
// them to the calls that the models and checkers know, which reject any that remain unknown.

import { HistoryError } from '../../history/history.ts';
import { HistoryFileError } from '../../history/history-file-error.ts';
import type { LoadedHistory } from '../../history/history-reader.ts';
import type { Json } from '../../json.ts';
import { isInteger } from '../../objects/counter/amount.ts';
import { Reading } from '../../readings/reading.ts';
import { absenceMarkers } from './absence-markers.ts';
import { absentUpdates, answeringErrors, refusalStatuses } from './answering-errors.ts';
import { booleanLockResults, containsResults } from './boolean-results.ts';
import { counterAmounts } from './counter-amounts.ts';
import { deleteResults, emptyDeleteArguments, isExistenceFlag } from './delete-calls.ts';
import { echoReplies } from './echo-replies.ts';
import { emptyQueue } from './empty-queue.ts';
import { failedTimeouts } from './failed-timeouts.ts';
import { functionNames } from './function-names.ts';
import { kvTokens } from './kv-tokens.ts';
import { lockOwners } from './lock-owners.ts';
import { nullKeys } from './null-keys.ts';
import { softwareVersions } from './software-versions.ts';
import { storedValues } from './stored-values.ts';
import { timeoutMarks } from './timeout-marks.ts';
import { unrecordedPolls } from './unrecorded-polls.ts';
import { unusedErrors } from './unused-errors.ts';
import { type UpdateRule, updateResults } from './update-results.ts';
import { wrappedValues } from './wrapped-values.ts';
import { zeroAfterDelete } from './zero-after-delete.ts';
import { zeroCounts } from './zero-counts.ts';

interface CallSettings {
  /** What a read of nil saw: an absent key, or a value that the client did not record. */
  readonly nilReads?: 'absent' | 'unknown' | undefined;
  /** Leaves the results of updates unchecked, to find the models that know the calls. */
  readonly skipResults?: boolean;
  /** Even a clear "not found" or "empty" may not be an answer that this check can use. */
  readonly doubtsErrors?: boolean;
  readonly reading: Reading;
}

/** Returns its input if there is nothing to convert. Throws a HistoryError for an ambiguous call. */
export type CallReader = (loaded: LoadedHistory, settings: CallSettings) => LoadedHistory;

const conditional: UpdateRule = { canDecline: true };
const write: UpdateRule = { hint: 'record a write that returns the previous value as a cas [previous, new]' };
const returnsCount: UpdateRule = { isModeled: isInteger };
const returnsBoolean: UpdateRule = { isModeled: (result) => typeof result === 'boolean' };

const register = [
  functionNames({ get: 'read', put: 'write', set: 'write', del: 'delete', remove: 'delete' }),
  emptyDeleteArguments,
  storedValues,
  wrappedValues({ hasEnvelopes: false }),
  absenceMarkers('read'),
  absentUpdates(['cas', 'delete'], { f: 'read' }),
  answeringErrors({ f: 'read', clear: 'absent' }),
  refusalStatuses,
  updateResults({ write, cas: conditional, delete: { isModeled: isExistenceFlag } }),
  deleteResults,
  zeroAfterDelete,
];

const versionedRegister = [
  answeringErrors({ f: 'read' }),
  updateResults({ write: { isModeled: Array.isArray }, cas: { ...conditional, isModeled: Array.isArray } }),
];

function lock(isToken: (result: Json) => boolean): readonly CallReader[] {
  return [
    functionNames({ lock: 'acquire', unlock: 'release' }),
    booleanLockResults,
    updateResults({
      acquire: { ...conditional, isModeled: isToken },
      release: conditional,
      put: conditional,
    }),
    lockOwners,
  ];
}

/** By model name or object checker name. */
const readers: Readonly<Record<string, readonly CallReader[]>> = {
  register,
  'cas-register': register,
  'weak-cas-register': register,
  'strict-cas-register': register,
  'versioned-register': versionedRegister,
  'revision-register': versionedRegister,
  'kv-append': [
    answeringErrors({ f: 'get', nothing: '' }),
    refusalStatuses,
    updateResults({ put: {}, append: {}, cas: conditional }),
  ],
  // A mutex has no use for tokens, but 0 may mean that the lock was taken.
  mutex: lock((result) => isInteger(result) && result > 0),
  'fenced-lock': lock(isInteger),
  fencing: lock(isInteger),
  counter: [
    functionNames({ inc: 'increment', incr: 'increment', dec: 'decrement', decr: 'decrement' }),
    counterAmounts,
    answeringErrors({ f: 'read' }),
    updateResults({ add: returnsCount, increment: returnsCount, decrement: returnsCount }),
  ],
  set: [
    functionNames({ broadcast: 'add', insert: 'add' }),
    updateResults({ add: returnsBoolean, remove: returnsBoolean }),
    containsResults,
    answeringErrors({ f: 'read', nothing: [] }),
  ],
  queue: [
    functionNames({ push: 'enqueue', pop: 'dequeue' }),
    answeringErrors({ f: 'dequeue', clear: 'empty' }),
    updateResults({ enqueue: conditional }),
    emptyQueue,
    absenceMarkers('dequeue'),
  ],
  stack: [
    answeringErrors({ f: 'pop', clear: 'empty' }),
    updateResults({ push: conditional }),
    absenceMarkers('pop'),
  ],
  list: [answeringErrors({ f: 'read', nothing: [] }), updateResults({ append: {} })],
  map: [answeringErrors({ f: 'read', nothing: {} }), updateResults({ write: {}, cas: conditional })],
  bank: [updateResults({ open: {}, transfer: conditional })],
  log: [unrecordedPolls],
  ids: [],
  echo: [echoReplies],
  kv: [
    functionNames({ del: 'delete', range: 'list' }),
    emptyDeleteArguments,
    softwareVersions,
    kvTokens,
    absenceMarkers('get'),
    absentUpdates(['update', 'delete'], { f: 'get', left: 'absent' }),
    answeringErrors({ f: 'get', clear: 'absent' }),
    wrappedValues({ hasEnvelopes: true }),
  ],
};

/**
 * `name` is the file name for messages, and `object` the model or object checker. Throws a HistoryFileError.
 */
export function withKnownCalls(
  loaded: LoadedHistory,
  name: string,
  object: string,
  given: Partial<CallSettings> = {},
): LoadedHistory {
  const own = readers[object];
  if (own === undefined) return loaded;
  const settings = { reading: new Reading(), ...given };
  // The kv checker counts its unused errors itself.
  const common = [failedTimeouts, zeroCounts, ...(object === 'kv' ? [] : [unusedErrors])];
  // Readers that rebuild the history would turn an absent value in a cas back into null.
  const last = own === register ? [nullKeys] : [];
  try {
    return [timeoutMarks, ...own, ...common, ...last].reduce(
      (read, reader) => reader(read, settings),
      loaded,
    );
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    throw new HistoryFileError(name, loaded.lineOf?.(error.index), error.message);
  }
}

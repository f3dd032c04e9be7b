// Checks histories of transactions, which need no model.

import type { Budget, Checker, CheckResult } from '../../checkers/checker.ts';
import { requireEvidence } from '../../checkers/evidence/evidence.ts';
import { phases } from '../../checkers/faults/fault-spans.ts';
import { withAssumedOutcomes } from '../../checkers/formats/calls/assumed-outcomes.ts';
import { failedTimeouts } from '../../checkers/formats/calls/failed-timeouts.ts';
import type { History } from '../../checkers/history/history.ts';
import { HistoryFileError } from '../../checkers/history/history-file-error.ts';
import type { LoadedHistory } from '../../checkers/history/history-reader.ts';
import { type Json, sameValue } from '../../checkers/json.ts';
import { decideReadings } from '../../checkers/readings/decide-readings.ts';
import { askAboutValue, assumedStart } from '../../checkers/readings/initial-values.ts';
import { countTransactionWrites } from '../../checkers/transactions/count-writes.ts';
import { withLostWrites } from '../../checkers/transactions/durability.ts';
import type { IsolationAnalysis } from '../../checkers/transactions/isolation-analysis.ts';
import { type Level, levels } from '../../checkers/transactions/levels.ts';
import { TransactionError } from '../../checkers/transactions/micro-operation.ts';
import { historyOfEvents } from '../../checkers/transactions/reader/event-columns.ts';
import type { TransactionLines } from '../../checkers/transactions/reader/transaction-line-reader.ts';
import { setInitial, tableOfHistory } from '../../checkers/transactions/table-of-history.ts';
import type { TransactionTable } from '../../checkers/transactions/transaction-table.ts';
import {
  cannotBeChecked,
  checkTransactions,
  checkWithoutClients,
  resultOf,
  transactionChecker,
  violatingTransactions,
} from '../../checkers/transactions/transactional.ts';
import { onlyUnwrittenValue } from '../../checkers/transactions/unwritten-value.ts';
import { defined } from '../core/defined.ts';
import { UsageError } from '../core/errors.ts';
import { inputName } from '../plan/flags/input-name.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { budgetOf, type CheckFileOptions, type CheckListener } from './check-file-options.ts';
import { checkLoadedHistory, type Remarks } from './check-loaded-history.ts';
import { type NotedResult, noteUnseenWrites } from './note-unseen-writes.ts';
import { suggestIndefinite } from './suggest-indefinite.ts';
import { refuseOrders } from './unused-options.ts';

/**
 * Checks a large JSON Lines file without loading the whole history. Undefined if another reading of the whole file
 * may explain its violation.
 */
export async function checkTransactionLines(
  path: string,
  { table, events, cutLine }: TransactionLines,
  options: CheckFileOptions,
  listener: CheckListener,
): Promise<TestRun | undefined> {
  setInitial(table, initialOf(options, listener));
  rejectInitialList(table, options);
  const analysis = checkTransactions(table, isolationLevel(options), budgetOf(options, listener));
  const history = historyOfEvents(events, table, violatingTransactions(analysis));
  const result = verdictOf(history.withTimes(), table, analysis, options);
  const hasAbortedRead = analysis.anomalies.names.includes('G1a');
  if (result.validity === 'invalid' && (hasAbortedRead || possibleStart(table, options) !== undefined))
    return undefined;
  const truncated = cutLine === undefined ? {} : { truncated: { line: cutLine, text: '' } };
  return report(
    path,
    { history, format: 'jsonl', notes: [], ...truncated },
    withUnseenWrites(result, table, options),
    options,
    listener,
  );
}

export async function checkLoadedTransactions(
  path: string,
  recorded: LoadedHistory,
  requested: CheckFileOptions,
  listener: CheckListener,
): Promise<TestRun> {
  const runCheck = recorded.areClientsUnknown === true ? checkWithoutClients : checkTransactions;
  const assumed = withAssumedOutcomes(recorded, requested.assume);
  const lossSettings = (options: CheckFileOptions): Parameters<typeof withLostWrites>[2] => ({
    allow: options.allow,
    initial: initialOf(options, listener),
    isFile: true,
  });
  let budget: Budget | undefined;
  const decided = await decideReadings(
    async (reading) => {
      const options = { ...requested, ...defined({ initial: assumedStart(reading) }) };
      const loaded = failedTimeouts(assumed, { reading });
      const table = tableOf(path, loaded, initialOf(options, listener));
      rejectInitialList(table, options);
      budget ??= budgetOf(options, listener);
      const analysis = runCheck(table, isolationLevel(options), budget);
      const history = loaded.history.withTimes();
      const isolation = verdictOf(history, table, analysis, options);
      const result = withLostWrites(isolation, history, lossSettings(options), budget);
      const isInDoubt = result.validity === 'invalid' && phases(loaded.history).length === 0;
      const start = isInDoubt ? possibleStart(table, options) : undefined;
      if (start !== undefined) askAboutValue(reading, start);
      return { loaded, options, result, table, hasLosses: result !== isolation };
    },
    requested.assume,
    recorded.history.length,
  );
  const { loaded, options, result, table, hasLosses } = decided;
  const notes = await suggestIndefinite(
    result,
    assumed.history,
    options.assume,
    budget as Budget,
    async (history, limit) => {
      const changed = tableOfHistory(history, initialOf(options, listener));
      const isolation = verdictOf(
        history.withTimes(),
        changed,
        runCheck(changed, isolationLevel(options), limit, { isEnough: true }),
        options,
      );
      return withLostWrites(isolation, history, lossSettings(options), limit);
    },
  );
  const noted = hasLosses ? { result } : withUnseenWrites(result, table, options);
  return report(path, loaded, { ...noted, notes }, options, listener);
}

/** At these levels, a read that misses an acknowledged write is a violation. */
const realTimeLevels: readonly Level[] = ['strict-serializable', 'strong-snapshot-isolation'];

function withUnseenWrites(
  result: CheckResult,
  table: TransactionTable,
  options: CheckFileOptions,
): NotedResult {
  if (realTimeLevels.includes(isolationLevel(options) ?? 'strict-serializable')) return { result };
  return noteUnseenWrites(result, table, {
    remedy: 'to count such writes as lost, mark the final reads with "final?": true',
  });
}

function possibleStart(table: TransactionTable, { initial, assume }: CheckFileOptions): Json | undefined {
  return initial === undefined && assume?.initialValue !== false ? onlyUnwrittenValue(table) : undefined;
}

function verdictOf(
  history: History,
  table: TransactionTable,
  analysis: IsolationAnalysis,
  options: CheckFileOptions,
): CheckResult {
  const result = resultOf(history, analysis, { consistency: isolationLevel(options) });
  return requireEvidence(result, () => countTransactionWrites(table));
}

function report(
  path: string,
  loaded: LoadedHistory,
  { result, ...remarks }: NotedResult & Remarks,
  options: CheckFileOptions,
  listener: CheckListener,
): Promise<TestRun> {
  refuseOrders({ checker: transactionChecker }, listener);
  const checker: Checker = { name: transactionChecker, check: async () => result };
  return checkLoadedHistory(path, loaded, checker, transactionChecker, options, listener, remarks);
}

/** Throws a UsageError for a guarantee that only other objects have. */
function isolationLevel({ consistency }: CheckFileOptions): Level | undefined {
  const level = levels.find((each) => each === consistency);
  if (level !== undefined || consistency === undefined) return level;
  throw new UsageError(
    `--consistency: ${consistency} is for registers, sets and lists; allowed for transactions: ${levels.join(', ')}`,
  );
}

/** Throws a UsageError for options that only models have. */
function initialOf({ initial, nilReads, algorithm }: CheckFileOptions, { orders }: CheckListener): Json {
  const unused = Object.entries({ 'nil-reads': nilReads, algorithm, orders }).find(
    ([, value]) => value !== undefined,
  );
  if (unused !== undefined)
    throw new UsageError(`--${unused[0]} needs --model and does not apply to transactions`);
  if (initial === 'unknown') throw new UsageError('--initial: transactions need a value, such as 0 or null');
  return initial?.value ?? null;
}

function rejectInitialList({ dataType }: TransactionTable, { initial }: CheckFileOptions): void {
  const value = typeof initial === 'object' ? initial.value : null;
  if (dataType === 'lists' && value !== null && !sameValue(value, []))
    throw new UsageError('--initial: lists in transactions always start empty; remove the flag');
}

function tableOf(path: string, { history, lineOf }: LoadedHistory, initial: Json): TransactionTable {
  try {
    return tableOfHistory(history, initial);
  } catch (error) {
    if (!(error instanceof TransactionError)) throw error;
    const message = cannotBeChecked(history, error);
    throw new HistoryFileError(inputName(path), lineOf?.(error.event), message, { cause: error });
  }
}

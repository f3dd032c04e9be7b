// Checks histories of transactions, which need no model.

import type { Checker } from '../../checkers/checker.ts';
import { readTransactionLines } from '../../checkers/formats/read-transaction-lines.ts';
import { HistoryFileError } from '../../checkers/history/history-file-error.ts';
import type { LoadedHistory } from '../../checkers/history/history-reader.ts';
import { type Json, sameValue } from '../../checkers/json.ts';
import { requireCommittedWrite } from '../../checkers/transactions/committed-writes.ts';
import type { IsolationAnalysis } from '../../checkers/transactions/isolation-analysis.ts';
import { type Level, levels } from '../../checkers/transactions/levels.ts';
import { TransactionError } from '../../checkers/transactions/micro-operation.ts';
import { historyOfEvents } from '../../checkers/transactions/reader/event-columns.ts';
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
import { UsageError } from '../core/errors.ts';
import { inputName } from '../plan/flags/input-name.ts';
import type { TestRun } from '../run/finished-run.ts';
import { budgetOf, type CheckFileOptions, type CheckListener } from './check-file-options.ts';
import { checkLoadedHistory } from './check-loaded-history.ts';

/**
 * Checks a large JSON Lines file without loading the whole history; undefined if it has no
 * transactions.
 */
export async function checkTransactionLines(
  path: string,
  options: CheckFileOptions,
  listener: CheckListener,
): Promise<TestRun | undefined> {
  const lines = await readTransactionLines(path);
  if (lines === undefined) return undefined;
  const { table, events, cutLine } = lines;
  setInitial(table, initialOf(options, listener));
  rejectInitialList(table, options);
  const analysis = checkTransactions(table, isolationLevel(options), budgetOf(options, listener));
  const history = historyOfEvents(events, table, violatingTransactions(analysis));
  const truncated = cutLine === undefined ? {} : { truncated: { line: cutLine, text: '' } };
  const loaded: LoadedHistory = { history, format: 'jsonl', notes: [], ...truncated };
  return report(path, loaded, table, analysis, options, listener);
}

export function checkLoadedTransactions(
  path: string,
  loaded: LoadedHistory,
  options: CheckFileOptions,
  listener: CheckListener,
): Promise<TestRun> {
  const table = tableOf(path, loaded, initialOf(options, listener));
  rejectInitialList(table, options);
  const runCheck = loaded.areClientsUnknown === true ? checkWithoutClients : checkTransactions;
  const analysis = runCheck(table, isolationLevel(options), budgetOf(options, listener));
  return report(path, loaded, table, analysis, options, listener);
}

async function report(
  path: string,
  loaded: LoadedHistory,
  table: TransactionTable,
  analysis: IsolationAnalysis,
  options: CheckFileOptions,
  listener: CheckListener,
): Promise<TestRun> {
  const consistency = isolationLevel(options);
  const checker: Checker = {
    name: transactionChecker,
    async check(history) {
      const result = resultOf(history, analysis, { consistency });
      return requireCommittedWrite(result, table, history, initialOf(options, listener));
    },
  };
  return checkLoadedHistory(path, loaded, checker, transactionChecker, options, listener);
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
function initialOf(
  { initial, nilReads, algorithm, threads, assume }: CheckFileOptions,
  { orders }: CheckListener,
): Json {
  const unused = Object.entries({ 'nil-reads': nilReads, algorithm, threads, orders, assume }).find(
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

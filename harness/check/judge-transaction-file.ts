// Judges histories of transactions, which need no model.

import type { Checker } from '../../checkers/checker.ts';
import { readTransactionLines } from '../../checkers/formats/read-transaction-lines.ts';
import { HistoryFileError } from '../../checkers/history/history-file-error.ts';
import type { LoadedHistory } from '../../checkers/history/history-reader.ts';
import { type Json, sameValue } from '../../checkers/json.ts';
import type { IsolationAnalysis } from '../../checkers/transactions/judgement.ts';
import { type Level, levels } from '../../checkers/transactions/levels.ts';
import { TransactionError } from '../../checkers/transactions/micro-operation.ts';
import { historyOfEvents } from '../../checkers/transactions/reader/event-columns.ts';
import { setInitial, tableOfHistory } from '../../checkers/transactions/table-of-history.ts';
import type { TransactionTable } from '../../checkers/transactions/transaction-table.ts';
import {
  cannotBeJudged,
  judgeTransactions,
  judgeWithoutClients,
  resultOf,
  transactionChecker,
  violatingTransactions,
} from '../../checkers/transactions/transactional.ts';
import { UsageError } from '../core/errors.ts';
import { inputName } from '../plan/input-name.ts';
import type { TestRun } from '../run/finished-run.ts';
import { judgeLoadedHistory } from './judge-loaded-history.ts';
import { budgetOf, type JudgeListener, type JudgeOptions } from './judge-options.ts';

/** Judges a long file in JSON lines without its history as a whole; undefined if it has no transactions. */
export async function judgeTransactionLines(
  path: string,
  options: JudgeOptions,
  listener: JudgeListener,
): Promise<TestRun | undefined> {
  const lines = await readTransactionLines(path);
  if (lines === undefined) return undefined;
  const { table, events, cutLine } = lines;
  setInitial(table, initialOf(options, listener));
  refuseInitialList(table, options);
  const judgement = judgeTransactions(table, isolationLevel(options), budgetOf(options, listener));
  const history = historyOfEvents(events, table, violatingTransactions(judgement));
  const truncated = cutLine === undefined ? {} : { truncated: { line: cutLine, text: '' } };
  const loaded: LoadedHistory = { history, format: 'jsonl', notes: [], ...truncated };
  return report(path, loaded, judgement, options, listener);
}

export function judgeLoadedTransactions(
  path: string,
  loaded: LoadedHistory,
  options: JudgeOptions,
  listener: JudgeListener,
): Promise<TestRun> {
  const table = tableOf(path, loaded, initialOf(options, listener));
  refuseInitialList(table, options);
  const judge = loaded.areClientsUnknown === true ? judgeWithoutClients : judgeTransactions;
  const judgement = judge(table, isolationLevel(options), budgetOf(options, listener));
  return report(path, loaded, judgement, options, listener);
}

async function report(
  path: string,
  loaded: LoadedHistory,
  judgement: IsolationAnalysis,
  options: JudgeOptions,
  listener: JudgeListener,
): Promise<TestRun> {
  const consistency = isolationLevel(options);
  const checker: Checker = {
    name: transactionChecker,
    check: async (history) => resultOf(history, judgement, { consistency }),
  };
  return judgeLoadedHistory(path, loaded, checker, transactionChecker, options, listener);
}

/** Throws a UsageError for a guarantee that only other objects have. */
function isolationLevel({ consistency }: JudgeOptions): Level | undefined {
  const level = levels.find((each) => each === consistency);
  if (level !== undefined || consistency === undefined) return level;
  throw new UsageError(
    `--consistency: ${consistency} is for registers, sets and lists; allowed for transactions: ${levels.join(', ')}`,
  );
}

/** Throws a UsageError for options that only models have. */
function initialOf({ initial, nilReads, algorithm, threads }: JudgeOptions, { orders }: JudgeListener): Json {
  const unused = Object.entries({ 'nil-reads': nilReads, algorithm, threads, orders }).find(
    ([, value]) => value !== undefined,
  );
  if (unused !== undefined) throw new UsageError(`--${unused[0]}: only with --model, not for transactions`);
  if (initial === 'unknown') throw new UsageError('--initial: transactions need a value, such as 0 or null');
  return initial?.value ?? null;
}

function refuseInitialList({ dataType }: TransactionTable, { initial }: JudgeOptions): void {
  const value = typeof initial === 'object' ? initial.value : null;
  if (dataType === 'lists' && value !== null && !sameValue(value, []))
    throw new UsageError('--initial: lists in transactions always start empty; leave it out');
}

function tableOf(path: string, { history, lineOf }: LoadedHistory, initial: Json): TransactionTable {
  try {
    return tableOfHistory(history, initial);
  } catch (error) {
    if (!(error instanceof TransactionError)) throw error;
    const message = cannotBeJudged(history, error);
    throw new HistoryFileError(inputName(path), lineOf?.(error.event), message, { cause: error });
  }
}

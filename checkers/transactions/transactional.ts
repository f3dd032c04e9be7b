// Adapts the transaction checker to the general checker interface.

import type { Budget, Checker, CheckResult } from '../checker.ts';
import { requireEvidence } from '../evidence/evidence.ts';
import { groupedDigits } from '../grouped-digits.ts';
import type { History } from '../history/history.ts';
import type { Json } from '../json.ts';
import { list } from '../linearizability/explain/describe-operation.ts';
import { countTransactionWrites } from './count-writes.ts';
import { withLostWrites } from './durability.ts';
import { counterexamplesOf, withReaders } from './explain/counterexamples.ts';
import { witnessesOf } from './explain/explain-edge.ts';
import { transactionOf } from './explain/transaction-of.ts';
import { keyName, keyText } from './explain/value-text.ts';
import type { IsolationAnalysis } from './isolation-analysis.ts';
import { type Level, LevelVerdicts, levels } from './levels.ts';
import { checkLists } from './lists/check-lists.ts';
import { listVersions } from './lists/list-versions.ts';
import { TransactionError } from './micro-operation.ts';
import { checkRegisterLevel, checkRegisters } from './registers/check-registers.ts';
import { registerReads } from './registers/register-reads.ts';
import { tableOfHistory } from './table-of-history.ts';
import type { TransactionTable } from './transaction-table.ts';
import { strongestLevel, withoutRealTime } from './without-real-time.ts';
import { withoutKeys } from './without-repeated-writes.ts';
import { stopConditionOf } from './work-limit.ts';
import { Writers } from './writers.ts';

/** The name of this checker in saved runs and reports. */
export const transactionChecker = 'transactions';

export interface TransactionOptions {
  /** The level that the history must satisfy. By default the strongest one. */
  readonly consistency?: Level | undefined;
  /** The value of every register before the history; by default none was written. */
  readonly initial?: Json | undefined;
  /** `lost` accepts lost writes. */
  readonly allow?: readonly string[] | undefined;
}

export function transactional(options: TransactionOptions = {}): Checker {
  return {
    name: transactionChecker,
    check: async (history, budget) => checkHistory(history, options, budget),
  };
}

function checkHistory(history: History, options: TransactionOptions, budget: Budget): CheckResult {
  try {
    const table = tableOfHistory(history, options.initial);
    const result = resultOf(history, checkTransactions(table, options.consistency, budget), options);
    return withLostWrites(
      requireEvidence(result, () => countTransactionWrites(table)),
      history,
      options,
      budget,
    );
  } catch (error) {
    if (!(error instanceof TransactionError)) throw error;
    return { validity: 'unknown', summary: cannotBeChecked(history, error) };
  }
}

const unlimited: Budget = { giveUp: () => undefined };

interface Scope {
  /** Other levels may stay unknown if the requested one holds. */
  readonly isEnough?: boolean;
}

/** The `requested` level is decided first. Without a budget there is no time limit. */
export function checkTransactions(
  table: TransactionTable,
  requested = strongestLevel(table),
  budget = unlimited,
  scope: Scope = {},
): IsolationAnalysis {
  const analysis = checkEvents(table, requested, budget, scope);
  return table.hasRealTime ? analysis : withoutRealTime(analysis);
}

/** Treats the order of events as real-time order. */
function checkEvents(
  table: TransactionTable,
  requested: Level,
  budget: Budget,
  scope: Scope = {},
): IsolationAnalysis {
  const writers = new Writers(table);
  const [repeated] = writers.repeated;
  if (repeated === undefined) {
    return table.dataType === 'lists'
      ? checkLists(table, listVersions(table, writers), requested, stopConditionOf(budget))
      : checkRegisters(table, registerReads(table, writers), requested, stopConditionOf(budget), scope);
  }
  const analysis = checkEvents(
    withoutKeys(table, new Set(writers.repeated.map((op) => table.opKey[op]!))),
    requested,
    budget,
  );
  // Violations on the other keys are certain, but a level that holds for them may not hold for all keys.
  const verdicts = new LevelVerdicts();
  for (const level of analysis.verdicts.weakestBroken) verdicts.set(level, 'broken');
  return { ...analysis, verdicts, reason: repeatedWriteText(table, writers, repeated) };
}

/**
 * Like {@link checkTransactions}, for a recording that does not identify its clients. Levels that depend on
 * session order are violated or unknown, unless a stronger level holds.
 */
export function checkWithoutClients(
  table: TransactionTable,
  requested: Level = 'strict-serializable',
  budget = unlimited,
): IsolationAnalysis {
  for (let t = 0; t < table.size; t++) table.process[t] = t;
  const analysis = checkTransactions(table, requested, budget);
  const verdicts = new LevelVerdicts();
  for (const level of levels) {
    const verdict = analysis.verdicts.get(level);
    if (verdict === 'broken' || !needsSessions.includes(level)) verdicts.set(level, verdict);
  }
  const needsClients = verdicts.isOpen(requested) && !analysis.verdicts.isOpen(requested);
  return {
    ...analysis,
    verdicts,
    ...(needsClients ? { reason: 'the history does not identify its clients (add a process column)' } : {}),
  };
}

const needsSessions: readonly Level[] = [
  'read-atomic',
  'causal',
  'strong-session-snapshot-isolation',
  'strong-session-serializable',
];

/** Counts operations from 1, as reports do. */
export function cannotBeChecked(history: History, { event, message }: TransactionError): string {
  const invocation = history.type(event) === 'invoke' ? event : history.partner(event);
  let number = 0;
  for (let index = 0; index <= invocation; index++) {
    if (history.type(index) === 'invoke' && !history.isNemesis(index)) number++;
  }
  return `operation ${number} cannot be checked: ${message}`;
}

/** Whether the transactions certainly violate the level. For registers this is cheaper than a whole check. */
export function isBroken(table: TransactionTable, level: Level, budget: Budget): boolean {
  if (table.dataType === 'lists')
    return checkTransactions(table, level, budget).verdicts.get(level) === 'broken';
  return checkRegisterLevel(table, registerReads(table), level, stopConditionOf(budget)) === 'broken';
}

function repeatedWriteText(table: TransactionTable, writers: Writers, write: number): string {
  const key = table.opKey[write]!;
  const value = table.opValue[write]!;
  const [first, second] = [writers.find(key, value), write].map((op) => {
    const invoked = table.invoked[transactionOf(table, op)]!;
    return table.invoked.subarray(0, table.size).filter((other) => other <= invoked).length;
  });
  const name = keyName(table.keyName(key));
  return (
    `operations ${first} and ${second} both write ${keyText(table.codes.valueOf(value))} to ${name}; ` +
    `each value may be written to a key only once, so ${name} was excluded`
  );
}

/** The transactions that counterexamples show. */
export function violatingTransactions(analysis: IsolationAnalysis): Set<number> {
  const { table, cycles, anomalies } = analysis;
  const edges = cycles.flatMap((cycle) => cycle.edges);
  const examples = anomalies.names.flatMap((name) => anomalies.examples(name));
  const operations = examples.flatMap((example) => {
    const { read, write, other } = withReaders(table, example);
    return [read, write, other].filter((op) => op !== undefined);
  });
  return new Set([
    ...edges.flatMap((edge) => [edge.from, ...witnessesOf(analysis, edge)]),
    ...operations.map((op) => transactionOf(table, op)),
  ]);
}

/** `history` supplies the operations of the counterexamples. */
export function resultOf(
  history: History,
  analysis: IsolationAnalysis,
  { consistency }: TransactionOptions,
): CheckResult {
  const { table, verdicts, reason } = analysis;
  const level = consistency ?? strongestLevel(table);
  const verdict = verdicts.get(level);
  const details = {
    levels: Object.fromEntries(levels.map((each) => [each, verdicts.get(each)])),
    strongest: verdicts.strongest,
    weakestBroken: verdicts.weakestBroken,
  };
  const others = otherLevels(verdicts, level);
  const count = groupedDigits(table.size);
  const subject = table.size === 1 ? '1 transaction is' : `${count} transactions are`;
  if (verdict === 'holds') {
    return {
      validity: 'valid',
      summary: `${subject} ${adjectives[level]}${inParentheses(others)}`,
      claim: `is ${adjectives[level]}`,
      details,
    };
  }
  if (verdict === 'unknown') {
    return {
      validity: 'unknown',
      summary: `could not decide whether the transactions are ${adjectives[level]}${reason === undefined ? '' : `: ${reason}`}${inParentheses(others)}`,
      details,
      ...(analysis.isOutOfTime === true && { lacks: [{ of: 'time' }] }),
    };
  }
  const counterexamples = counterexamplesOf(history, analysis, level);
  // Lead with what happened, which readers can follow without knowing the levels.
  const sentences = [
    counterexamples[0]?.sentence,
    `not ${adjectives[level]}${withSessions(verdicts, level) === level ? '' : ' within sessions'}`,
    others,
  ];
  return {
    validity: 'invalid',
    summary: sentences.filter((sentence) => sentence !== undefined).join('; '),
    details,
    counterexamples,
  };
}

/** The strongest levels that hold and the weakest that are violated, apart from `level` itself. */
function otherLevels(verdicts: LevelVerdicts, level: Level): string | undefined {
  const strongest = verdicts.strongest.filter((each) => each !== level);
  const broken = [...new Set(verdicts.weakestBroken.map((each) => withSessions(verdicts, each)))].filter(
    (each) => each !== level,
  );
  const part = (some: readonly Level[], one: string, several: string): readonly string[] =>
    some.length === 0 ? [] : [`${some.length === 1 ? one : several} ${list(some.map(levelText))}`];
  const parts = [
    ...part(strongest, 'strongest level that holds is', 'strongest levels that hold are'),
    ...part(broken, 'weakest violated is', 'weakest violated are'),
  ];
  return parts.length === 0 ? undefined : parts.join(', ');
}

/**
 * Read atomic and causal consistency include session order. If snapshot isolation holds, only session order
 * can violate them, which the name of the strong session level conveys better.
 */
function withSessions(verdicts: LevelVerdicts, broken: Level): Level {
  const isSessionOnly = verdicts.get('snapshot-isolation') === 'holds';
  return isSessionOnly && (broken === 'read-atomic' || broken === 'causal')
    ? 'strong-session-snapshot-isolation'
    : broken;
}

function inParentheses(text: string | undefined): string {
  return text === undefined ? '' : ` (${text})`;
}

/** A level's name as used in sentences. */
function levelText(level: Level): string {
  return level.replaceAll('-', ' ');
}

/** Each completes the sentence "the transactions are …". */
const adjectives: Readonly<Record<Level, string>> = {
  'read-uncommitted': 'read uncommitted',
  'read-committed': 'read committed',
  'read-atomic': 'read atomic',
  causal: 'causally consistent',
  'repeatable-read': 'repeatable read',
  'snapshot-isolation': 'snapshot isolated',
  serializable: 'serializable',
  'strong-session-snapshot-isolation': 'strong session snapshot isolated',
  'strong-snapshot-isolation': 'strong snapshot isolated',
  'strong-session-serializable': 'strong session serializable',
  'strict-serializable': 'strict serializable',
};

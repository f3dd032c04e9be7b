// Turns the violations of an isolation level into counterexamples, weakest level first.

import type { Counterexample, CycleEvidence } from '../../counterexample.ts';
import type { History } from '../../history/history.ts';
import { list } from '../../linearizability/explain/describe-operation.ts';
import { type DirectAnomaly, weakestBrokenBy } from '../anomalies.ts';
import { RW, WR } from '../graph/graph.ts';
import type { CycleEdge } from '../graph/shortest-cycle.ts';
import type { AssumedCycle, IsolationAnalysis, LevelCycle } from '../isolation-analysis.ts';
import { impliedBy, type Level, levels } from '../levels.ts';
import type { TransactionTable } from '../transaction-table.ts';
import { commonName, cycleName } from './cycle-name.ts';
import { dependencyOf } from './dependency.ts';
import { describeTransaction } from './describe-transaction.ts';
import { directAnomalyTitles, explainAnomaly } from './explain-anomaly.ts';
import { explainEdge, TransactionNames, witnessesOf } from './explain-edge.ts';
import { transactionOf } from './transaction-of.ts';
import { keyName } from './value-text.ts';

/** The violations of `level` and of every level that it implies. */
export function counterexamplesOf(
  history: History,
  analysis: IsolationAnalysis,
  level: Level,
): Counterexample[] {
  const { anomalies, cycles } = analysis;
  const fromCycles = cycles
    .filter((cycle) => impliedBy[level].has(cycle.level))
    .map((cycle) => ({ weakest: cycle.level, counterexample: explainCycle(history, analysis, cycle) }));
  const direct = anomalies.names.flatMap((name) => {
    // A cycle at the same level is more informative.
    const weakest = weakestBrokenBy[name].findLast((each) => impliedBy[level].has(each));
    const [example] = anomalies.examples(name);
    if (weakest === undefined || example === undefined) return [];
    return [{ weakest, counterexample: explainDirectAnomaly(history, analysis, example) }];
  });
  // The same transactions may violate several levels in the same way.
  const seen = new Set<string>();
  return [...fromCycles, ...direct]
    .sort((a, b) => levels.indexOf(a.weakest) - levels.indexOf(b.weakest))
    .map(({ counterexample }) => counterexample)
    .filter(({ evidence, observed }) => {
      const operations = observed.map((line) => line.slice(2)).sort();
      const identity = [(evidence as CycleEvidence).anomaly, ...operations].join('\n');
      return !seen.has(identity) && seen.add(identity);
    });
}

function explainCycle(
  history: History,
  analysis: IsolationAnalysis,
  { edges, cases = [] }: LevelCycle,
): Counterexample {
  const names = new TransactionNames([
    ...edges.map(({ from }) => from),
    ...edges.flatMap((edge) => witnessesOf(analysis, edge)),
  ]);
  const [first] = cases;
  if (first !== undefined) {
    const [because, brief] = [false, true].map((omitReasons) =>
      cases.map((each) => explainCase(analysis, each, names, omitReasons)),
    ) as [string[], string[]];
    const evidence = { kind: 'cycle', anomaly: cycleName(first.edges), steps: [] } as const;
    const sentence = `no order of writes is possible: ${brief.join('; ')}`;
    return { ...counterexample(history, analysis, names, sentence, evidence), because };
  }
  const { table, writeOf } = analysis;
  const steps = edges.map((edge) => ({
    from: table.invoked[edge.from]!,
    to: table.invoked[edge.to]!,
    ...dependencyOf(analysis, edge),
    because: explainEdge(analysis, edge, names),
  }));
  const anomaly = cycleName(edges);
  const common = commonName(analysis, edges, anomaly);
  const write = writeOf(edges[0]!);
  const key = write === undefined ? 'a key' : keyName(table.keyName(table.opKey[write]!));
  const meaning = meaningOf(common, edges, names, key);
  const title = `${common === undefined ? anomaly : `${common} (${anomaly})`}${meaning}`;
  const clauses = edges.map((edge) => explainEdge(analysis, edge, names, true));
  const sentence =
    steps.length <= 3
      ? `${title}: ${[clauses.slice(0, -1).join(', and '), clauses.at(-1)].join(', but ')}`
      : `${title}: a cycle of ${steps.length} transactions`;
  return counterexample(history, analysis, names, sentence, { kind: 'cycle', anomaly, steps });
}

/** `if T1 wrote c before T2: T2 read a as 1, without the 2 that T1 wrote`. */
function explainCase(
  analysis: IsolationAnalysis,
  { assumed, edges }: AssumedCycle,
  names: TransactionNames,
  omitReasons: boolean,
): string {
  const { table, writeOf } = analysis;
  const orders = assumed.map((edge) => {
    const key = keyName(table.keyName(table.opKey[writeOf(edge)!]!));
    return `${names.of(edge.from)} wrote ${key} before ${names.of(edge.to)}`;
  });
  const isAssumed = ({ from, to, kind }: CycleEdge): boolean =>
    assumed.some((edge) => edge.kind === kind && edge.from === from && edge.to === to);
  const clauses = edges.filter((edge) => !isAssumed(edge));
  return `if ${list(orders)}, ${list(clauses.map((edge) => explainEdge(analysis, edge, names, omitReasons)))}`;
}

/** Says in plain words what two transactions did, as a relative clause. */
function meaningOf(
  name: string | undefined,
  edges: readonly CycleEdge[],
  names: TransactionNames,
  key: string,
): string {
  const missed = edges.find(({ kind }) => kind === RW);
  if (edges.length !== 2 || missed === undefined) return '';
  const [reader, writer] = [names.of(missed.from), names.of(missed.to)];
  if (name === 'lost update') return `, in which ${reader} changed ${key} without seeing ${writer}'s change`;
  const isPartialRead = name === 'read skew' && edges.some(({ kind }) => kind === WR);
  return isPartialRead ? `, in which ${reader} saw only part of what ${writer} wrote` : '';
}

function explainDirectAnomaly(
  history: History,
  analysis: IsolationAnalysis,
  anomaly: DirectAnomaly,
): Counterexample {
  const { table } = analysis;
  const complete = withReaders(table, anomaly);
  const { write, other, read } = complete;
  const operations = [write, other, read].filter((op) => op !== undefined);
  const names = new TransactionNames(operations.map((op) => transactionOf(table, op)));
  const { seen, but } = explainAnomaly(table, complete, (op) => names.of(transactionOf(table, op)));
  const [from, to] = [write ?? other, read ?? write].map((op) =>
    op === undefined ? undefined : table.invoked[transactionOf(table, op)],
  );
  return counterexample(
    history,
    analysis,
    names,
    `${directAnomalyTitles[anomaly.name]}: ${seen}, but ${but}`,
    {
      kind: 'cycle',
      anomaly: anomaly.name,
      steps: from === undefined || to === undefined ? [] : [{ from, to, because: seen }],
      contradiction: but,
    },
  );
}

/** The anomaly with the reads that show it. */
export function withReaders(table: TransactionTable, anomaly: DirectAnomaly): DirectAnomaly {
  const read = anomaly.read ?? firstReader(table, anomaly);
  const other =
    anomaly.other ?? (anomaly.name === 'incompatible order' ? otherReader(table, anomaly) : undefined);
  return { ...anomaly, ...(read === undefined ? {} : { read }), ...(other === undefined ? {} : { other }) };
}

/** The first operation that read the value; for a duplicate, the first that read it twice. */
function firstReader(table: TransactionTable, { name, key, value }: DirectAnomaly): number | undefined {
  for (let op = 0; op < table.opCount; op++) {
    if (table.isWrite[op] === 1 || table.opKey[op] !== key) continue;
    const list = table.listRead(op);
    const at = list.indexOf(value);
    if (at !== -1 && (name !== 'duplicate elements' || list.includes(value, at + 1))) return op;
  }
  return undefined;
}

/**
 * Another read of the key that reaches the first position at which the anomalous list differs from the
 * longest one.
 */
function otherReader(table: TransactionTable, { key, read }: DirectAnomaly): number | undefined {
  const list = read === undefined ? [] : table.listRead(read);
  const length = 1 + list.findIndex((value, i) => value !== table.longest[key]![i]);
  for (let op = 0; op < table.opCount; op++) {
    if (table.isWrite[op] === 0 && table.opKey[op] === key && table.opValue[op]! >= length) return op;
  }
  return undefined;
}

function counterexample(
  history: History,
  { table }: IsolationAnalysis,
  names: TransactionNames,
  sentence: string,
  evidence: CycleEvidence,
): Counterexample {
  const ids = names.rows.map((t) => table.invoked[t]!).sort((a, b) => a - b);
  const operations = ids.flatMap((id) => history.operation(id) ?? []);
  const endOf = (id: number): number => Math.max(id, history.partner(id));
  // An aborted transaction is no operation, so it is never the culprit.
  const culprit = operations.toSorted((a, b) => endOf(a.id) - endOf(b.id)).at(-1);
  return {
    evidence: {
      ...evidence,
      names: Object.fromEntries(names.rows.map((t) => [table.invoked[t]!, names.of(t)])),
    },
    shape: 'cycle',
    sentence,
    observed: names.rows.map((t) => describeTransaction(table, t, names.of(t))),
    because: [],
    operations,
    culprit: culprit?.id ?? ids[0] ?? 0,
    longestOrder: [],
    deadEnds: [],
    operationsBefore: table.size,
    from: history.time(ids[0] ?? 0),
    to: history.time(Math.max(0, ...ids.map(endOf))),
  };
}

// Checks durability apart from isolation and consistency: an acknowledged write that is still missing from the final reads is lost.

import { BudgetError, checkpointOf } from '../budget/checkpoint.ts';
import { type Budget, type CheckResult, withCaveat } from '../checker.ts';
import { type DataKind, type FinalReads, finalReadsOf } from '../consistency/final-reads.ts';
import { mayKeepWrites } from '../consistency/shared-writes.ts';
import {
  type FinalState,
  finalStateOf,
  type LackedWrite,
  type StaleNode,
} from '../consistency/stale-nodes.ts';
import type { Counterexample } from '../counterexample.ts';
import { faultsOnNodes } from '../faults/fault-effects.ts';
import { faultCalls } from '../faults/fault-spans.ts';
import type { History } from '../history/history.ts';
import type { Json } from '../json.ts';
import { list } from '../linearizability/explain/describe-operation.ts';
import { operationRef } from '../operation-reference.ts';
import { plural } from '../plural.ts';
import { keyName, keyText, listText } from './explain/value-text.ts';

/** The name of this kind of violation in `--allow`. */
export const lost = 'lost';

interface Options {
  /** By default transactions. */
  readonly kind?: DataKind;
  readonly allow?: readonly string[] | undefined;
  /** The value of a register that was never written. */
  readonly initial?: Json | undefined;
  /** The history is checked without its run. A run judges its nodes itself, since it knows their excuses. */
  readonly isFile?: boolean;
}

/** A history without final reads keeps its result. */
export function withLostWrites(
  result: CheckResult,
  history: History,
  options: Options,
  budget: Budget,
): CheckResult {
  const { kind = 'transactions', initial } = options;
  const final = finalReadsOf(history);
  if (final === undefined) return result;
  try {
    const state = finalStateOf(history, final, { kind, initial, checkpoint: checkpointOf(budget) });
    return withFinalState(result, history, final, state, options);
  } catch (error) {
    if (!(error instanceof BudgetError)) throw error;
    return result.validity === 'valid' ? outOfBudget(error, budget) : result;
  }
}

function outOfBudget({ reason }: BudgetError, budget: Budget): CheckResult {
  if (reason === 'interrupted') return { validity: 'unknown', summary: 'the check was interrupted' };
  const limit = budget.allowance?.(reason);
  return {
    validity: 'unknown',
    summary: `the check of the final reads ran out of ${reason}${limit === undefined ? '' : ` (${limit})`}`,
    lacks: [{ of: budget.wasHeapFull?.() === true ? 'heap' : reason }],
  };
}

function withFinalState(
  result: CheckResult,
  history: History,
  final: FinalReads,
  state: FinalState,
  { kind = 'transactions', allow = [], isFile = false }: Options,
): CheckResult {
  const judgesNodes = state.lost.length === 0 && final.haveWaited && (isFile || final.isMarked);
  const behind =
    judgesNodes && !mayKeepWrites(history, kind, allow) ? undamaged(state.staleNodes, history) : [];
  const losses = behind[0]?.missing ?? state.lost;
  const [first] = losses.toSorted((a, b) => a.writer.index - b.writer.index);
  if (first === undefined) return result;
  const writes = `${plural(losses.length, 'acknowledged write')} ${losses.length === 1 ? 'was' : 'were'}`;
  if (!final.haveWaited)
    return withCaveat(result, `${writes} missing from the final reads, which did not wait`);
  const lacks = behind.map(
    ({ node, missing }) => `${plural(missing.length, 'acknowledged write')} at ${node}`,
  );
  const count = behind.length === 0 ? `${writes} lost` : `the final reads lack ${list(lacks)}`;
  if (allow.includes(lost)) return withCaveat(result, `${count}, which --allow ${lost} accepts`);

  const { caveat: _caveat, uncheckedWrites: _unchecked, lacks: _lacks, claim: _claim, ...rest } = result;
  const others = result.validity === 'invalid' ? [result.summary] : [];
  const invalid = (sentence: string): CheckResult => ({
    ...rest,
    validity: 'invalid',
    summary: [sentence, count, ...others].join('; '),
  });
  const node = behind[0]?.node;
  if (kind !== 'transactions') {
    const sentence = describeLoss(first, history, node);
    const name = node === undefined ? 'lost write' : 'did not catch up';
    return { ...invalid(sentence), violations: [{ name, sentence }] };
  }
  const when = final.isMarked ? 'at the end' : 'after all faults were healed';
  const counterexample = explainLoss(first, history, when, node);
  return {
    ...invalid(counterexample.sentence),
    counterexamples: [counterexample, ...(result.counterexamples ?? [])],
  };
}

/** A node whose data a fault has damaged owes nothing. */
function undamaged(nodes: readonly StaleNode[], history: History): readonly StaleNode[] {
  const damaged = faultsOnNodes(faultCalls(history), { from: ['corrupt'], to: [] });
  return nodes.filter(({ node }) => !damaged.some((hit) => hit.node === node));
}

/** For a register, a set or a list. */
function describeLoss(
  { write, writer, read }: LackedWrite,
  history: History,
  node: string | undefined,
): string {
  const [from, to] = [history.partner(writer.index), history.partner(read.reader.index)];
  const title =
    node === undefined ? 'lost write' : `${/^\d/.test(node) ? 'node ' : ''}${node} did not catch up`;
  const key = write.key === '' ? '' : ` on key ${keyText(write.key)}`;
  const missed = `the acknowledged ${writer.f} of ${keyText(write.value)}${key} (${operationRef(from)})`;
  return `${title}: ${node === undefined ? 'the' : 'its'} last final read (${operationRef(to)}) lacks ${missed}`;
}

function explainLoss(
  { write, writer, read: { reader, found } }: LackedWrite,
  history: History,
  when: string,
  node: string | undefined,
): Counterexample {
  const [from, to] = [history.partner(writer.index), history.partner(reader.index)];
  const [key, value] = [keyName(write.key), keyText(write.value)];
  const wrote = write.name === 'append' ? `appended ${value} to ${key}` : `wrote ${value} to ${key}`;
  const state = Array.isArray(found)
    ? listText(found as readonly Json[])
    : found === null
      ? 'never written'
      : keyText(found);
  const saw = `read ${key} as ${state}`;
  const contradiction = `T2 ${saw} ${when}, and no final read ${node === undefined ? '' : `at ${node} `}showed that write`;
  return {
    evidence: {
      kind: 'cycle',
      anomaly: 'lost write',
      steps: [{ from, to, because: `T1 ${wrote}, and committed before T2 began` }],
      names: { [from]: 'T1', [to]: 'T2' },
      contradiction,
    },
    shape: 'lost-write',
    sentence: `lost write: T1 ${wrote} and committed, but ${contradiction}`,
    observed: [
      `T1 is ${operationRef(from)} of process ${writer.process}: ${wrote}`,
      `T2 is ${operationRef(to)} of process ${reader.process}: ${saw}`,
    ],
    because: [],
    operations: [from, to].flatMap((id) => history.operation(id) ?? []),
    culprit: to,
    longestOrder: [],
    deadEnds: [],
    operationsBefore: 2,
    from: history.time(from),
    to: reader.time,
  };
}

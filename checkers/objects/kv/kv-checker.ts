// The checker of key-value stores: reads the history, decides it, and reports the result.

import { BudgetError, checkpointOf } from '../../budget/checkpoint.ts';
import type { Budget, Checker, CheckResult, GaveUp } from '../../checker.ts';
import type { Counterexample } from '../../counterexample.ts';
import { requireEvidence } from '../../evidence/evidence.ts';
import { phases } from '../../faults/fault-spans.ts';
import type { Json } from '../../json.ts';
import { withUnsearchedRest } from '../../known-violations.ts';
import { list, seconds } from '../../linearizability/explain/describe-operation.ts';
import { spanOf } from '../../linearizability/explain/explanation.ts';
import { operationRef } from '../../operation-reference.ts';
import { decideReadings } from '../../readings/decide-readings.ts';
import { type Answers, questionNames } from '../../readings/questions.ts';
import { violationsBehind } from './behind-known.ts';
import { countKvWrites } from './count-writes.ts';
import { type Decision, decide } from './decide.ts';
import { countedKinds, countsOf, summarizeValid, whyInconclusive } from './kv-summary.ts';
import { kvClause, operationAt } from './kv-text.ts';
import { findLostWrite } from './lost-writes.ts';
import { FormError } from './reading/members.ts';
import { type Recording, readRecording } from './reading/read-kv-history.ts';
import { weighAnswers } from './reading/weigh-answers.ts';
import { type Finding, kvKinds } from './rules/findings.ts';
import type { KvCall } from './specification/kv-history.ts';

const maxOperations = 8;

/**
 * `allow`: the guarantees that are waived. Their violations are counted, and everything else is still checked. `known`: kinds of
 * violations, such as `stale-read`, behind which the check looks for others.
 */
export function kvChecker(
  allow: readonly string[] = [],
  answers: Answers = {},
  known: readonly string[] = [],
): Checker {
  return {
    name: 'kv',
    async check(history, budget) {
      const stopped = budget.giveUp(0);
      if (stopped !== undefined) return gaveUp(stopped, budget);
      const settled = { ...(phases(history).length > 0 && adapterAnswers), ...answers };
      try {
        const { result } = await decideReadings<{ readonly result: CheckResult }>(async (reading) => {
          const recording = readRecording(history, reading, checkpointOf(budget));
          return weighAnswers(recording) ?? { result: checkRecording(recording, allow, known, budget) };
        }, settled);
        return result;
      } catch (error) {
        if (error instanceof BudgetError) return gaveUp(error.reason, budget);
        if (error instanceof FormError)
          return { validity: 'unknown', summary: `cannot be checked: ${error.message}` };
        throw error;
      }
    },
  };
}

/** The results of an adapter have documented meanings, except for its versions. */
const adapterAnswers: Answers = Object.fromEntries(
  questionNames.filter((name) => name !== 'counters').map((name) => [name, false]),
);

function checkRecording(
  recording: Recording,
  allow: readonly string[],
  known: readonly string[],
  budget: Budget,
): CheckResult {
  const started = performance.now();
  const { ignored } = recording;
  const decision = decide(recording, allow, budget, known);
  const result = { ...resultOf(recording, decision, allow, budget), ...(ignored.length > 0 && { ignored }) };
  if (decision.validity === 'invalid' && decision.violations.every(({ shape }) => known.includes(shape))) {
    const hidden = violationsBehind(known, recording, { decision, allow }, budget);
    if (hidden === 'undecided') return withUnsearchedRest(result, 'the search reached no decision');
    const loss = known.includes('lost-write') ? undefined : findLostWrite(recording, budget);
    const others = [
      ...(loss ? [loss] : []),
      ...hidden.map((finding) => counterexampleOf(finding, recording)),
    ];
    if (others.length === 0 && budget.giveUp(0) !== undefined) return withUnsearchedRest(result);
    const counterexamples = [...others, ...(result.counterexamples ?? [])];
    return { ...result, summary: others[0]?.sentence ?? result.summary, counterexamples };
  }
  if (decision.validity !== 'valid' || result.validity !== 'valid') return result;
  const details = { ...Object(result.details), ...keyDetails(decision, performance.now() - started) };
  return { ...result, details: { ...details, kv: result.details } };
}

function resultOf(
  recording: Recording,
  decision: Decision,
  allow: readonly string[],
  budget: Budget,
): CheckResult {
  const { operations } = recording;
  const { found } = decision;
  const counts = countsOf(recording);
  const kinds = Object.fromEntries(kvKinds.map((kind) => [kind, found.counts.get(kind) ?? 0]));
  const details = { objects: 1, operations, ...counts, ...kinds };
  if (decision.validity === 'invalid') {
    const counterexamples = decision.violations.map((finding) => counterexampleOf(finding, recording));
    const others = counterexamples.length === 1 ? '' : ` (in all: ${list(countedKinds(found))})`;
    return {
      validity: 'invalid',
      summary: `${counterexamples[0]?.sentence}${others}`,
      details,
      counterexamples,
    };
  }
  if (decision.validity === 'unknown') {
    const { cause, stuckAt } = decision;
    if (typeof cause === 'string')
      return { ...gaveUp(cause, budget, progressText(recording, stuckAt)), details };
    return {
      validity: 'unknown',
      summary: `the verifier rejected the order that the checker found: ${cause.rejected}`,
      details,
    };
  }
  const open = whyInconclusive(recording, counts, found, allow);
  if (open !== undefined) return { validity: 'unknown', summary: open.summary, details, lacks: [open.lack] };
  const summarized = summarizeValid(recording, decision.checked, counts, found, allow);
  return requireEvidence({ validity: 'valid', ...summarized, details }, () => countKvWrites(recording));
}

function progressText({ history }: Recording, stuckAt: number | undefined): string {
  if (stuckAt === undefined) return '';
  const percent = Math.floor((100 * stuckAt) / history.length);
  return `; the search got as far as ${operationRef(stuckAt)}, ${percent}% of the way through the history`;
}

function gaveUp(cause: GaveUp, budget: Budget, progress = ''): CheckResult {
  if (cause === 'interrupted')
    return { validity: 'unknown', summary: 'the check of the kv was interrupted', lacks: [] };
  const limit = budget.allowance?.(cause);
  const summary = `the check of the kv ran out of ${cause}${limit === undefined ? '' : ` (${limit})`}${progress}`;
  return {
    validity: 'unknown',
    summary,
    lacks: [{ of: cause === 'memory' && budget.wasHeapFull?.() === true ? 'heap' : cause }],
  };
}

/** The members that every linearizability check has, from which reports list the keys. All keys are searched together. */
function keyDetails(
  { checked, witness }: Decision & { validity: 'valid' },
  ms: number,
): Record<string, Json> {
  const counts = new Map<string, number>();
  for (const point of witness) {
    const { f, key } = checked.calls[point.call] as KvCall;
    if (f !== 'list' && f !== 'batch') counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  const algorithm = 'kv-witness';
  return {
    algorithm,
    model: 'kv',
    keys: { total: counts.size, valid: counts.size, invalid: 0, unknown: 0 },
    statesSearched: witness.length,
    ms: Math.round(ms),
    threads: 0,
    perKey: [...counts].map(([key, operations]) => ({
      key,
      validity: 'valid',
      algorithm,
      operations,
      states: operations,
      bytes: 0,
      ms: 0,
    })),
  };
}

function counterexampleOf(finding: Finding, recording: Recording): Counterexample {
  const { history, previousPages, operations: operationsBefore } = recording;
  const { shape, title, happened, because, element, fault, watch, least } = finding;
  const ids = finding.operations.filter((id) => id !== undefined).filter((id) => id >= 0);
  const culprit = ids.at(-1) as number;
  // A key may be missing from several pages together.
  for (
    let page = previousPages.get(culprit);
    page !== undefined && ids.length < maxOperations;
    page = previousPages.get(page)
  )
    ids.push(page);
  const operations = [...new Set(ids)].sort((a, b) => a - b).map((id) => operationAt(history, id));
  return {
    evidence:
      least === undefined
        ? {
            kind: 'elements',
            elements: [{ element, fault, seenBy: culprit }],
            total: 1,
            isDescribed: true,
            ...(watch && { watch }),
          }
        : { kind: 'range', read: culprit, found: element, least },
    shape,
    sentence: `${title}: ${happened}`,
    title,
    happened,
    observed: operations.map((operation) => {
      const { id, process, node, invokedAt, completedAt } = operation;
      const from = seconds(history.time(invokedAt));
      const when =
        completedAt === Infinity ? `from ${from} on` : `${from} to ${seconds(history.time(completedAt))}`;
      return `${when}: process ${process}${node === undefined ? '' : ` (at ${node})`} ${kvClause(operation)} (${operationRef(id)})`;
    }),
    because,
    operations,
    culprit,
    longestOrder: [],
    deadEnds: [],
    operationsBefore,
    ...spanOf(history, operations),
  };
}

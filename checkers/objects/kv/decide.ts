// Decides a key-value history. Valid: the verifier accepted a witness. Invalid: a rule or an exhaustive search proved that none exists.

import { BudgetError, checkpointOf } from '../../budget/checkpoint.ts';
import type { Budget, GaveUp } from '../../checker.ts';
import { timedOutFinalPhase } from '../../faults/final-timeout.ts';
import { withOutsideWrites, withoutRevisions, withSkippedWrites, withWeakerReads } from './allow.ts';
import { explainDeadEnd } from './explain-dead-end.ts';
import { Facts } from './facts/facts.ts';
import type { Recording } from './reading/read-kv-history.ts';
import { applyRules } from './rules/apply-rules.ts';
import { type Finding, Findings, kvKinds } from './rules/findings.ts';
import { findFutureStarts } from './rules/future-starts.ts';
import { asEarlyGet, doubtfulEntries, impossibleState } from './rules/stale-reads.ts';
import { type SearchResult, WitnessSearch } from './search/witness-search.ts';
import type { KvHistory, Witness } from './specification/kv-history.ts';
import { verifyKvWitness } from './specification/verify-witness.ts';

export type Decision = { readonly found: Findings } & (
  | { readonly validity: 'valid'; readonly checked: KvHistory; readonly witness: Witness }
  | { readonly validity: 'invalid'; readonly violations: readonly Finding[] }
  | {
      readonly validity: 'unknown';
      readonly cause: GaveUp | { readonly rejected: string };
      /** The first operation that the search did not get past. */
      readonly stuckAt?: number | undefined;
    }
);

/** `known`: the shapes of violations that must not hide others. Throws a BudgetError if the budget runs out outside the search. */
export function decide(
  recording: Recording,
  allow: readonly string[],
  budget: Budget,
  known: readonly string[] = [],
): Decision {
  const { history, scale } = recording;
  const checkpoint = checkpointOf(budget);
  const found = new Findings(history, scale, known);
  const invalid = (findings: Findings): Decision | undefined => {
    const violations = kvKinds.flatMap((kind) =>
      allow.includes(kind) ? [] : (findings.first.get(kind) ?? []),
    );
    return violations.length === 0 ? undefined : { validity: 'invalid', found: findings, violations };
  };
  let kv: KvHistory = allow.includes('unexpected') ? withOutsideWrites(recording, found) : recording;
  if (allow.includes('unchanged')) kv = withSkippedWrites(kv, found);
  let facts = new Facts(kv, checkpoint);
  const applyAllRules = (findings: Findings): boolean => {
    // Such writes would also be reported as two writes at one revision.
    const skipped = allow.includes('unchanged') ? kv : withSkippedWrites(kv, findings, facts.writes);
    return applyRules(skipped === kv ? facts : new Facts(skipped, checkpoint), allow, findings, budget);
  };
  // A verified witness makes the rules needless, except to count what is allowed and to check that watches caught up.
  // An alternative reading is tried after a violation, which the rules will most likely find again.
  const isLikelyValid = facts.contradictions.length === 0 && recording.reading.assumed.length === 0;
  let needsRules = allow.length === 0 && isLikelyValid && timedOutFinalPhase(history) === undefined;
  if (!needsRules) {
    const isOrdered = applyAllRules(found);
    const violation = invalid(found);
    if (violation !== undefined) return violation;
    const weaker = withWeakerReads(kv, allow);
    const checked = isOrdered ? weaker : withoutRevisions(weaker, facts);
    needsRules = checked !== kv;
    if (needsRules) facts = new Facts((kv = checked), checkpoint);
  }
  const search = new WitnessSearch(facts, allow, budget);
  const gaveUp = (cause: GaveUp): Decision => {
    const id = kv.calls[search.stuckAt ?? -1]?.id;
    return { validity: 'unknown', found, cause, stuckAt: id === -1 ? undefined : id };
  };
  const withoutWitness = (result: Exclude<SearchResult, { kind: 'found' }>, searched: Facts): Decision =>
    result.kind === 'gave-up'
      ? gaveUp(result.cause)
      : {
          validity: 'invalid',
          found,
          violations: [explainDeadEnd(result.deadEnd, searched, allow, found, budget)],
        };
  const findings = allow.length === 0 ? found : new Findings(history, scale, known);
  const violationOfRules = (): Decision | undefined => {
    if (needsRules) applyAllRules(findings);
    needsRules = false;
    return invalid(findings);
  };
  let witness: Witness | undefined;
  try {
    witness = search.quickly(() => violationOfRules() !== undefined);
  } catch (error) {
    if (error instanceof BudgetError) return gaveUp(error.reason);
    throw error;
  }
  let rejected = witness && verifyKvWitness(kv, witness, allow, checkpoint);
  if (witness === undefined || rejected !== undefined) {
    const violation = violationOfRules();
    if (violation !== undefined) return violation;
  }
  if (witness === undefined) {
    const result = search.thoroughly();
    if (result.kind !== 'found') return withoutWitness(result, facts);
    witness = result.witness;
    rejected = verifyKvWitness(kv, witness, allow, checkpoint);
  }
  const doubtful = rejected === undefined ? [] : doubtfulEntries(facts, budget);
  if (doubtful.length > 0) {
    const impossible = doubtful.find(({ source }) => source === undefined);
    if (impossible !== undefined)
      return { validity: 'invalid', found, violations: [impossibleState(impossible, found)] };
    const stricter = new Facts({ ...kv, calls: [...kv.calls, ...doubtful.map(asEarlyGet)] });
    const result = new WitnessSearch(stricter, allow, budget).thoroughly();
    if (result.kind !== 'found') return withoutWitness(result, stricter);
    witness = result.witness.filter(({ call }) => call < kv.calls.length);
    rejected = verifyKvWitness(kv, witness, allow, checkpoint);
  }
  if (rejected !== undefined) return { validity: 'unknown', found, cause: { rejected } };
  findFutureStarts(facts, found);
  return invalid(found) ?? { validity: 'valid', found, checked: kv, witness };
}

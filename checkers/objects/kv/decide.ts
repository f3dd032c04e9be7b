// Decides a key-value history. Valid: the verifier accepted a witness. Invalid: a rule or an exhaustive search proved that none exists.

import type { Budget, GaveUp } from '../../checker.ts';
import { timedOutFinalPhase } from '../../faults/final-timeout.ts';
import { withOutsideWrites, withoutRevisions, withSkippedWrites, withWeakerReads } from './allow.ts';
import { explainDeadEnd } from './explain-dead-end.ts';
import { Facts } from './facts/facts.ts';
import type { Recording } from './reading/read-kv-history.ts';
import { applyRules } from './rules/apply-rules.ts';
import { type Finding, Findings, kvKinds } from './rules/findings.ts';
import { unexplainedStaleRead } from './rules/stale-reads.ts';
import { WitnessSearch } from './search/witness-search.ts';
import type { KvHistory, Witness } from './specification/kv-history.ts';
import { verifyKvWitness } from './specification/verify-witness.ts';

export type Decision = { readonly found: Findings } & (
  | { readonly validity: 'valid'; readonly checked: KvHistory; readonly witness: Witness }
  | { readonly validity: 'invalid'; readonly violations: readonly Finding[] }
  | { readonly validity: 'unknown'; readonly cause: GaveUp | { readonly rejected: string } }
);

export function decide(recording: Recording, allow: readonly string[], budget: Budget): Decision {
  const { history, scale } = recording;
  const found = new Findings(history, scale);
  const invalid = (findings: Findings): Decision | undefined => {
    const violations = kvKinds.flatMap((kind) =>
      allow.includes(kind) ? [] : (findings.first.get(kind) ?? []),
    );
    return violations.length === 0 ? undefined : { validity: 'invalid', found: findings, violations };
  };
  let kv: KvHistory = allow.includes('unexpected') ? withOutsideWrites(recording, found) : recording;
  if (allow.includes('unchanged')) kv = withSkippedWrites(kv, found);
  let facts = new Facts(kv);
  const applyAllRules = (findings: Findings): boolean => {
    // Such writes would also be reported as two writes at one revision.
    const skipped = allow.includes('unchanged') ? kv : withSkippedWrites(kv, findings, facts.writes);
    return applyRules(skipped === kv ? facts : new Facts(skipped), allow, findings, budget);
  };
  // A verified witness makes the rules needless, except to count what is allowed and to check that watches caught up.
  let needsRules =
    allow.length === 0 && facts.contradictions.length === 0 && timedOutFinalPhase(history) === undefined;
  if (!needsRules) {
    const isOrdered = applyAllRules(found);
    const violation = invalid(found);
    if (violation !== undefined) return violation;
    const weaker = withWeakerReads(kv, allow);
    const checked = isOrdered ? weaker : withoutRevisions(weaker, facts);
    needsRules = checked !== kv;
    if (needsRules) facts = new Facts((kv = checked));
  }
  const search = new WitnessSearch(facts, allow, budget);
  let witness = search.quickly();
  let rejected = witness && verifyKvWitness(kv, witness, allow);
  if (witness === undefined || rejected !== undefined) {
    const findings = allow.length === 0 ? found : new Findings(history, scale);
    if (needsRules) applyAllRules(findings);
    const violation = invalid(findings);
    if (violation !== undefined) return violation;
  }
  if (witness === undefined) {
    const result = search.thoroughly();
    if (result.kind === 'gave-up') return { validity: 'unknown', found, cause: result.cause };
    if (result.kind === 'refuted')
      return {
        validity: 'invalid',
        found,
        violations: [explainDeadEnd(result.deadEnd, facts, allow, found, budget)],
      };
    witness = result.witness;
    rejected = verifyKvWitness(kv, witness, allow);
  }
  if (rejected === undefined) return { validity: 'valid', found, checked: kv, witness };
  const stale = unexplainedStaleRead(facts, found, budget);
  return stale === undefined
    ? { validity: 'unknown', found, cause: { rejected } }
    : { validity: 'invalid', found, violations: [stale] };
}

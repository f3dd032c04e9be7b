// The checker for systems that guarantee less than linearizability.

import { checkedCountOf } from '../checked-count.ts';
import { type Budget, type Checker, type CheckResult, withCaveat } from '../checker.ts';
import { countWrites } from '../evidence/count-writes.ts';
import { requireEvidence } from '../evidence/evidence.ts';
import { objectCalls } from '../evidence/object-calls.ts';
import {
  type Guarantee,
  guaranteeNames,
  type ReportedGuarantee,
  type RequiredGuarantee,
  readAfterWrite,
} from '../guarantees.ts';
import type { History } from '../history/history.ts';
import type { Json } from '../json.ts';
import { isLinearizable } from '../linearizability/check.ts';
import { withoutNilReads } from '../linearizability/explain/nil-reads.ts';
import { objectChecker } from '../objects/object-checker.ts';
import { modelNamed } from '../objects/registry.ts';
import { checkGuarantees } from './check-guarantees.ts';
import { convergedObjects } from './converged-objects.ts';
import { describeDisagreement } from './disagreeing-nodes.ts';
import { explainBroken } from './explain-broken.ts';
import { findViolation, type Violation } from './find-violation.ts';
import { objectKind } from './object-kind.ts';
import { type Objects, objectsOf, type RecordingSettings } from './objects.ts';
import { checkReadAfterWrite, requireTimelyReads } from './read-after-write.ts';
import { RuleDecider } from './rule-decider.ts';
import { checkReadings } from './unknown-start.ts';

const consistencyChecker = 'consistency';

/** `model` is the name of the objects' model. */
export function keepsConsistency(
  model: string,
  level: RequiredGuarantee,
  settings: RecordingSettings = {},
  allow: readonly string[] = [],
): Checker {
  if (level !== 'eventual') return keepsLevel(model, level, settings);
  const analysis = Object.hasOwn(convergedObjects, model) ? convergedObjects[model] : undefined;
  if (analysis === undefined) throw new TypeError(`a ${model} cannot be checked for eventual consistency`);
  return objectChecker(analysis, { allow });
}

export function keepsLevel(
  model: string,
  level: ReportedGuarantee,
  settings: RecordingSettings = {},
): Checker {
  return {
    name: consistencyChecker,
    async check(history, budget) {
      const result = await decideLevel(history, model, level, settings, budget);
      if (result.validity !== 'valid') return result;
      const read = settings.nilReads === 'unknown' ? withoutNilReads(history) : history;
      const judged =
        level === readAfterWrite
          ? requireTimelyReads(result, history, model, settings)
          : requireShownWrites(result, read, model, settings);
      const disagreement = objectKind(model) === 'register' ? describeDisagreement(read) : undefined;
      return disagreement === undefined ? judged : withCaveat(judged, disagreement);
    },
  };
}

function requireShownWrites(
  result: CheckResult,
  history: History,
  model: string,
  settings: RecordingSettings,
): CheckResult {
  const calls = objectCalls[model];
  return calls === undefined ? result : requireEvidence(result, () => countWrites(history, calls, settings));
}

async function decideLevel(
  history: History,
  model: string,
  level: ReportedGuarantee,
  settings: RecordingSettings,
  budget: Budget,
): Promise<CheckResult> {
  const result =
    level === readAfterWrite
      ? checkReadAfterWrite(history, model, settings, budget)
      : checkLevel(history, model, level, settings, budget);
  const isUndecided = result.validity === 'unknown' && budget.giveUp(0) === undefined;
  if (!isUndecided || !(await isLinearizableWith(history, model, settings, budget))) return result;
  return {
    validity: 'valid',
    summary: `${guaranteeNames[level]} holds: the history is linearizable, which is stronger`,
    claim: `provides ${guaranteeNames[level]}`,
  };
}

function checkLevel(
  history: History,
  model: string,
  level: Guarantee,
  settings: RecordingSettings,
  budget: Budget,
): CheckResult {
  const kind = objectKind(model);
  const objects =
    kind === undefined ? `a ${model} has no weaker consistency levels` : objectsOf(history, kind, settings);
  if (typeof objects === 'string') {
    return {
      validity: 'unknown',
      summary: `${guaranteeNames[level]} cannot be checked, because ${objects}`,
    };
  }
  const { size } = objects.table;
  const decider = new RuleDecider(budget);
  const guarantees = checkGuarantees(objects, false, decider, level);
  const { verdict, reason } = guarantees[level];
  const isDecided = verdict === 'holds' || (verdict === 'unknown' && objects.anyStart === undefined);
  const found = isDecided ? verdict : checkReadings(objects, checkReading);
  const decided = found === 'unknown' ? {} : { [level]: { verdict: found === 'holds' ? found : 'broken' } };
  const details = { guarantees: { ...guarantees, ...decided } as unknown as Json };
  if (found === 'holds') {
    const checkedCount = checkedCountOf(size);
    return {
      validity: 'valid',
      summary: `${guaranteeNames[level]} holds${checkedCount.clause}`,
      checkedCount,
      claim: `provides ${guaranteeNames[level]}`,
      details,
    };
  }
  if (typeof found === 'object') {
    const counterexample = explainBroken(history, objects, level, found);
    return {
      validity: 'invalid',
      summary: counterexample.sentence,
      details,
      counterexamples: [counterexample],
    };
  }
  const isOutOfTime = budget.giveUp(0) === 'time';
  return {
    validity: 'unknown',
    summary: `could not decide whether ${guaranteeNames[level]} holds, because ${reason}`,
    details,
    ...(isOutOfTime ? { lacks: [{ of: 'time' as const }] } : {}),
  };

  function checkReading(reading: Objects): Violation | 'holds' | 'unknown' {
    const violation = findViolation(reading, level, decider);
    if (violation !== undefined) return violation;
    const { verdict } = checkGuarantees({ ...reading, anyStart: new Set() }, false, decider, level)[level];
    return verdict === 'broken' ? 'unknown' : verdict;
  }
}

/** Whether the history is linearizable under the same settings. This also decides objects that the weaker guarantees cannot. */
async function isLinearizableWith(
  history: History,
  name: string,
  { initial, nilReads }: RecordingSettings,
  budget: Budget,
): Promise<boolean> {
  const entry = modelNamed(name);
  const model = initial === 'unknown' ? entry?.makeFromUnknown?.() : entry?.make(initial?.value);
  return model !== undefined && (await isLinearizable(history, model, budget, { nilReads }));
}

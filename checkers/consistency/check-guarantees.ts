// Checks which guarantees weaker than linearizability a history satisfies.

import {
  type Guarantee,
  type GuaranteeVerdict,
  type GuaranteeVerdicts,
  guarantees,
  type SessionGuarantee,
  sessionGuarantees,
} from '../guarantees.ts';
import { progressText } from '../transactions/isolation-analysis.ts';
import { shareOf } from '../transactions/work-limit.ts';
import type { Objects } from './objects.ts';
import type { RuleDecider, Rules } from './rule-decider.ts';

interface Limits {
  readonly decider: RuleDecider;
  readonly requested: Guarantee | undefined;
}

/**
 * `isPartial` means that the history is truncated, so no guarantee can be shown to hold. Only the `requested` guarantee may use the
 * whole budget.
 */
export function checkGuarantees(
  objects: Objects,
  isPartial: boolean,
  decider: RuleDecider,
  requested?: Guarantee,
): GuaranteeVerdicts {
  const limits = { decider, requested };
  const verdicts = checkKnownReads(objects, isPartial, limits);
  const guessed = objects.withDeletes?.();
  if (typeof guessed !== 'object') return verdicts;
  const ofGuess = checkKnownReads({ ...guessed, isGuess: true }, isPartial, limits);
  const shown = guarantees.filter(
    (name) => verdicts[name].verdict === 'unknown' && ofGuess[name].verdict === 'holds',
  );
  return { ...verdicts, ...Object.fromEntries(shown.map((name) => [name, ofGuess[name]])) };
}

function checkKnownReads(objects: Objects, isPartial: boolean, limits: Limits): GuaranteeVerdicts {
  // A value that was never written fits no order of the writes.
  const verdicts =
    objects.reads.anomalies.names.length > 0
      ? everyVerdict({ verdict: 'broken' })
      : checkFromAnyStart(objects, limits);
  const reason = objects.caveat ?? (isPartial ? 'the history is partial' : undefined);
  // A guarantee that part of the history violates is violated by all of it, but one that holds there may not
  // hold elsewhere.
  return reason === undefined ? verdicts : downgrade('holds', verdicts, reason);
}

function checkFromAnyStart(objects: Objects, limits: Limits): GuaranteeVerdicts {
  const verdicts = checkReads(objects, limits);
  if (objects.anyStart === undefined || objects.anyStart.size === 0) return verdicts;
  return downgrade('broken', verdicts, 'a value may predate the history');
}

function checkReads(objects: Objects, { decider, requested }: Limits): GuaranteeVerdicts {
  const { shouldStop } = decider;
  const { table, kind, isGuess } = objects;
  const check = (rules: Rules, isNeeded: boolean): GuaranteeVerdict => {
    const decision = decider.decide(objects, rules, isNeeded ? shouldStop : shareOf(table, shouldStop));
    if (decision.verdict !== 'unknown') return { verdict: decision.verdict };
    const reason = shouldStop(0)
      ? `the check ran out of time${progressText(table, decision, 'operations')}`
      : 'that would take too long; use --consistency LEVEL to check one';
    return { verdict: 'unknown', reason };
  };
  const causal = check(sessionGuarantees, requested === 'causal');
  const sequential = check('sequential', requested === 'sequential');
  if (sequential.verdict === 'holds') return everyVerdict(sequential);
  if (causal.verdict === 'holds') return { ...everyVerdict(causal), sequential };
  const lastNeeded = sessionGuarantees.findIndex((each) => each === requested);
  // Each guarantee is checked together with the earlier ones that hold, so that all reported ones hold at
  // once.
  const holding: SessionGuarantee[] = [];
  const verdicts: Partial<Record<Guarantee, GuaranteeVerdict>> = {};
  for (const [index, each] of sessionGuarantees.entries()) {
    const needsOrder = each === 'monotonic-writes' || each === 'writes-follow-reads';
    const isHidden = needsOrder && kind === 'register' && !holding.includes('monotonic-reads');
    if (isHidden && isGuess === true) continue;
    const found = check([...holding, each], index <= lastNeeded);
    verdicts[each] = found.verdict === 'holds' && isHidden ? unknownWriteOrder : found;
    if (found.verdict === 'holds') holding.push(each);
  }
  return { ...everyVerdict(causal), sequential, ...verdicts };
}

const unknownWriteOrder: GuaranteeVerdict = {
  verdict: 'unknown',
  reason: 'reads that return to older values hide the order in which writes took effect',
};

export function everyVerdict(verdict: GuaranteeVerdict): GuaranteeVerdicts {
  return Object.fromEntries(guarantees.map((each) => [each, verdict])) as unknown as GuaranteeVerdicts;
}

/** Replaces every verdict of this kind by unknown, with the given reason. */
function downgrade(
  verdict: 'holds' | 'broken',
  verdicts: GuaranteeVerdicts,
  reason: string,
): GuaranteeVerdicts {
  return Object.fromEntries(
    guarantees.map((name) => [
      name,
      verdicts[name].verdict === verdict ? { verdict: 'unknown', reason } : verdicts[name],
    ]),
  ) as unknown as GuaranteeVerdicts;
}

// Checks which guarantees weaker than linearizability a history satisfies.

import type { Budget } from '../checker.ts';
import {
  type Guarantee,
  type GuaranteeVerdict,
  type GuaranteeVerdicts,
  guarantees,
  type SessionGuarantee,
  sessionGuarantees,
} from '../guarantees.ts';
import { keepsGuarantees } from './keeps-guarantees.ts';
import type { Objects } from './objects.ts';
import { decideSequential } from './sequential.ts';

/** `isPartial` means that the history is truncated, so no guarantee can be shown to hold. */
export function checkGuarantees(objects: Objects, isPartial: boolean, budget: Budget): GuaranteeVerdicts {
  const verdicts = checkKnownReads(objects, isPartial, budget);
  const guessed = objects.withDeletes?.();
  if (typeof guessed !== 'object') return verdicts;
  const ofGuess = checkKnownReads({ ...guessed, isGuess: true }, isPartial, budget);
  const shown = guarantees.filter(
    (name) => verdicts[name].verdict === 'unknown' && ofGuess[name].verdict === 'holds',
  );
  return { ...verdicts, ...Object.fromEntries(shown.map((name) => [name, ofGuess[name]])) };
}

function checkKnownReads(objects: Objects, isPartial: boolean, budget: Budget): GuaranteeVerdicts {
  // A value that was never written fits no order of the writes.
  const verdicts =
    objects.reads.anomalies.names.length > 0
      ? everyVerdict({ verdict: 'broken' })
      : checkFromAnyStart(objects, budget);
  const reason = objects.caveat ?? (isPartial ? 'the history is partial' : undefined);
  // A guarantee that part of the history violates is violated by all of it, but one that holds there may not
  // hold elsewhere.
  return reason === undefined ? verdicts : downgrade('holds', verdicts, reason);
}

function checkFromAnyStart(objects: Objects, budget: Budget): GuaranteeVerdicts {
  const verdicts = checkReads(objects, budget);
  if (objects.anyStart === undefined || objects.anyStart.size === 0) return verdicts;
  return downgrade('broken', verdicts, 'a value may predate the history');
}

function checkReads({ table, reads, inOrder, kind, isGuess }: Objects, budget: Budget): GuaranteeVerdicts {
  const shouldStop = (): boolean => budget.giveUp(0) !== undefined;
  const check = (subset: readonly SessionGuarantee[]): GuaranteeVerdict => {
    const holds = keepsGuarantees(table, reads, subset, inOrder, shouldStop);
    if (holds === undefined) return { verdict: 'unknown', reason: 'time ran out' };
    return { verdict: holds ? 'holds' : 'broken' };
  };
  const causal = check(sessionGuarantees);
  if (causal.verdict === 'holds') {
    return { ...everyVerdict(causal), sequential: decideSequential({ table, inOrder }, reads, shouldStop) };
  }
  // Each guarantee is checked together with the earlier ones that hold, so that all reported ones hold at
  // once.
  const holding: SessionGuarantee[] = [];
  const verdicts: Partial<Record<Guarantee, GuaranteeVerdict>> = {};
  for (const each of sessionGuarantees) {
    const needsOrder = each === 'monotonic-writes' || each === 'writes-follow-reads';
    const isHidden = needsOrder && kind === 'register' && !holding.includes('monotonic-reads');
    if (isHidden && isGuess === true) continue;
    const found = check([...holding, each]);
    verdicts[each] = found.verdict === 'holds' && isHidden ? unknownWriteOrder : found;
    if (found.verdict === 'holds') holding.push(each);
  }
  return { ...everyVerdict(causal), ...verdicts };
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

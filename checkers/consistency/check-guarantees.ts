// Checks which guarantees weaker than linearizability a history satisfies.

import type { Budget } from '../checker.ts';
import {
  type Guarantee,
  type GuaranteeVerdict,
  type GuaranteeVerdicts,
  guarantees,
  type SessionGuarantee,
  sessionGuarantees,
} from './guarantees.ts';
import { keepsGuarantees } from './keeps-guarantees.ts';
import type { Objects } from './objects.ts';
import { decideSequential } from './sequential.ts';

/** `isPartial`: the history ends early, so that nothing is known to hold. */
export function checkGuarantees(objects: Objects, isPartial: boolean, budget: Budget): GuaranteeVerdicts {
  // A value from nowhere has no place in any order of the writes.
  const verdicts =
    objects.reads.anomalies.names.length > 0
      ? everyVerdict({ verdict: 'broken' })
      : checkFromAnyStart(objects, budget);
  const reason = objects.doubt ?? (isPartial ? 'the history is partial' : undefined);
  // What is broken in a part of the history is broken in all of it. What holds there may not hold elsewhere.
  return reason === undefined ? verdicts : without('holds', verdicts, reason);
}

function checkFromAnyStart(objects: Objects, budget: Budget): GuaranteeVerdicts {
  const verdicts = checkReads(objects, budget);
  if (objects.anyStart === undefined || objects.anyStart.size === 0) return verdicts;
  return without('broken', verdicts, 'a value may predate the history');
}

function checkReads({ table, reads, inOrder, kind }: Objects, budget: Budget): GuaranteeVerdicts {
  const isOver = (): boolean => budget.giveUp(0) !== undefined;
  const check = (some: readonly SessionGuarantee[]): GuaranteeVerdict => {
    const isKept = keepsGuarantees(table, reads, some, inOrder, isOver);
    if (isKept === undefined) return { verdict: 'unknown', reason: 'time ran out' };
    return { verdict: isKept ? 'holds' : 'broken' };
  };
  const causal = check(sessionGuarantees);
  if (causal.verdict === 'holds') {
    return { ...everyVerdict(causal), sequential: decideSequential({ table, inOrder }, reads, isOver) };
  }
  // Each is checked together with those before it that hold, so that all that hold do so at once.
  const kept: SessionGuarantee[] = [];
  const verdicts: Partial<Record<Guarantee, GuaranteeVerdict>> = {};
  for (const each of sessionGuarantees) {
    const found = check([...kept, each]);
    const needsOrder = each === 'monotonic-writes' || each === 'writes-follow-reads';
    const isHidden = needsOrder && kind === 'register' && !kept.includes('monotonic-reads');
    verdicts[each] = found.verdict === 'holds' && isHidden ? hidden : found;
    if (found.verdict === 'holds') kept.push(each);
  }
  return { ...everyVerdict(causal), ...verdicts };
}

const hidden: GuaranteeVerdict = {
  verdict: 'unknown',
  reason: 'reads that return to older values hide the order in which writes took effect',
};

function everyVerdict(verdict: GuaranteeVerdict): GuaranteeVerdicts {
  return Object.fromEntries(guarantees.map((each) => [each, verdict])) as unknown as GuaranteeVerdicts;
}

/** Such verdicts become unknown for this reason. */
function without(
  verdict: 'holds' | 'broken',
  verdicts: GuaranteeVerdicts,
  reason: string,
): GuaranteeVerdicts {
  return Object.fromEntries(
    Object.entries(verdicts).map(([name, each]) => [
      name,
      each.verdict === verdict ? { verdict: 'unknown', reason } : each,
    ]),
  ) as unknown as GuaranteeVerdicts;
}

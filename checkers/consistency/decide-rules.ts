// Decides sequential consistency, or several session guarantees together.

import type { SessionGuarantee } from '../guarantees.ts';
import type { LevelDecision } from '../transactions/levels.ts';
import { decideLevel } from '../transactions/registers/decide-level.ts';
import type { RegisterReads } from '../transactions/registers/register-reads.ts';
import type { ShouldStop } from '../transactions/work-limit.ts';
import { decideSessions } from './decide-sessions.ts';
import type { Objects } from './objects.ts';

export type Rules = 'sequential' | readonly SessionGuarantee[];

/** An explanation starts from the decisions that the verdict has already made. */
const decisionsByReads = new WeakMap<RegisterReads, Map<string, LevelDecision>>();

export function decideRules(
  { table, reads, inOrder }: Pick<Objects, 'table' | 'reads' | 'inOrder'>,
  rules: Rules,
  shouldStop: ShouldStop,
): LevelDecision {
  const decisions = decisionsByReads.getOrInsertComputed(reads, () => new Map());
  const known = decisions.get(String(rules));
  if (known !== undefined) return known;
  if (shouldStop(table.opCount)) return { verdict: 'unknown', progress: 0 };
  // Sequential consistency is serializability within sessions, for transactions of one operation.
  const decision =
    rules === 'sequential'
      ? decideLevel(table, reads, 'strong-session-serializable', shouldStop, inOrder)
      : decideSessions(table, reads, rules, inOrder, shouldStop);
  if (decision.verdict !== 'unknown') decisions.set(String(rules), decision);
  return decision;
}

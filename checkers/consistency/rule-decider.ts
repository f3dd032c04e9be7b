// Decides sequential consistency, or several session guarantees together.

import type { Budget } from '../checker.ts';
import { type SessionGuarantee, sessionGuarantees } from '../guarantees.ts';
import { furtherOf, type Level, type LevelDecision } from '../transactions/levels.ts';
import { decideLevel } from '../transactions/registers/decide-level.ts';
import type { RegisterReads } from '../transactions/registers/register-reads.ts';
import { sessionPredecessors } from '../transactions/session-order.ts';
import { type ShouldStop, shareOf, stopConditionOf } from '../transactions/work-limit.ts';
import { decideSessions } from './decide-sessions.ts';
import { type Operations, type Selection, selectRows, withOrderingReads } from './select-rows.ts';

export type Rules = 'sequential' | readonly SessionGuarantee[];

/** What earlier calls have learned about the same operations. */
interface Knowledge {
  readonly decisions: Map<string, LevelDecision>;
  /** By row: the one before it in its session. */
  before?: Int32Array;
  /** A few operations that are likely to violate any rules, which saves a pass over the whole history. */
  suspects?: Selection;
}

/** Trying more rows first would cost about as much as it saves. */
const maxSuspectFraction = 0.2;

/** Serves one check. It makes each decision only once, so an explanation can ask again for those behind the verdict. */
export class RuleDecider {
  /** The limit of the whole check. */
  readonly shouldStop: ShouldStop;
  readonly #knowledge = new WeakMap<RegisterReads, Knowledge>();

  constructor(budget: Budget) {
    this.shouldStop = stopConditionOf(budget);
  }

  /** Has each decision try these rows first. They are increasing, and took effect. */
  suspect(operations: Operations, rows: readonly number[]): void {
    if (rows.length <= maxSuspectFraction * operations.table.size)
      this.#knowledgeOf(operations).suspects = selectRows(operations, rows);
  }

  decide(operations: Operations, rules: Rules, shouldStop = this.shouldStop): LevelDecision {
    if (operations.table.opCount === 0) return { verdict: 'holds' };
    const knowledge = this.#knowledgeOf(operations);
    const { decisions } = knowledge;
    const decision =
      decisions.get(String(rules)) ?? this.#decideAnew(operations, rules, knowledge, shouldStop);
    if (decision.verdict !== 'unknown') decisions.set(String(rules), decision);
    return decision;
  }

  #knowledgeOf({ reads }: Operations): Knowledge {
    return this.#knowledge.getOrInsertComputed(reads, () => ({ decisions: new Map() }));
  }

  #decideAnew(
    operations: Operations,
    rules: Rules,
    knowledge: Knowledge,
    shouldStop: ShouldStop,
  ): LevelDecision {
    const { table, reads, inOrder } = operations;
    const causal = knowledge.decisions.get(String(sessionGuarantees));
    if (causal?.verdict === 'broken' && rules === 'sequential') return causal;
    if (shouldStop(table.opCount)) return { verdict: 'unknown', progress: 0 };
    if (rules === 'sequential') return decideSequential(operations, shouldStop);
    if (causal?.verdict === 'broken' && knowledge.suspects === undefined)
      this.suspect(operations, withOrderingReads(operations, causal.findRows()));
    const { suspects } = knowledge;
    if (suspects !== undefined && this.decide(suspects, rules, shouldStop).verdict === 'broken')
      return { verdict: 'broken', findRows: () => suspects.rows };
    knowledge.before ??= sessionPredecessors(table, reads.committed);
    return decideSessions(
      table,
      reads,
      { guarantees: rules, before: knowledge.before, shown: inOrder },
      shouldStop,
    );
  }
}

/** Sequential consistency is serializability within sessions, for transactions of one operation. */
function decideSequential({ table, reads, inOrder }: Operations, shouldStop: ShouldStop): LevelDecision {
  const search = (level: Level, limit: ShouldStop): LevelDecision =>
    decideLevel(table, reads, level, limit, inOrder);
  const quick = search('strong-session-serializable', shareOf(table, shouldStop));
  if (quick.verdict !== 'unknown' || shouldStop(0)) return quick;
  // Real time leaves fewer orders to try, and one that respects it proves the weaker guarantee too.
  const strict = search('strict-serializable', shareOf(table, shouldStop));
  return strict.verdict === 'holds'
    ? strict
    : furtherOf(quick, search('strong-session-serializable', shouldStop));
}

// Continues a workload's final reads until every node that serves reads has shown the acknowledged writes.

import { asTransaction } from '../checkers/consistency/final-reads.ts';
import { owedWrites, refusesReads } from '../checkers/consistency/stale-nodes.ts';
import type { Call, Op } from '../checkers/history/operation.ts';
import { canonicalJson, type Json } from '../checkers/json.ts';
import { AcknowledgedWrites } from '../checkers/transactions/missing-writes.ts';
import { catchUpWaitMs, pauseShare, type Spent } from '../harness/core/catch-up-wait.ts';
import { nanosPerMs } from '../harness/core/time/clock.ts';
import { until } from '../harness/generator/feedback.ts';
import { type OpGenerator, pipe } from '../harness/generator/generator.ts';
import { concat } from '../harness/generator/order.ts';
import { any } from '../harness/generator/parallel.ts';
import { sequence } from '../harness/generator/sources.ts';
import { onThreads } from '../harness/generator/threads.ts';
import { whileProgressing } from './backlog.ts';
import { furtherRounds } from './further-rounds.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

interface FinalReads {
  /** It gets the events of the whole run. */
  readonly firstRound: OpGenerator;
  readonly writes: readonly string[];
  /** A read that lacks a write is a violation, whatever later reads return. */
  readonly isOnce?: boolean;
  /** The calls that read these keys. */
  readonly readsOf: (keys: readonly Json[]) => readonly Call[];
}

/** A replica whose answers keep changing is catching up, so the final timeout counts from its last change. */
export function readsOnEachNode(
  size: Pick<WorkloadSize, 'nodes' | 'concurrency' | 'allowsStale' | 'systemCalls'>,
  { firstRound, writes, readsOf, isOnce = false }: FinalReads,
): Pick<WorkloadParts, 'finalGenerator' | 'finalSeesAll' | 'finalTimeLimit'> {
  const { nodes, concurrency, allowsStale, systemCalls } = size;
  const nodeOf = (process: Op['process']): number => (Number(process) % concurrency) % nodes;
  const next = (completions: readonly Op[], earlier: readonly Op[]): OpGenerator | undefined => {
    const final = completions.map(asTransaction);
    const owedBy = owedWrites(new AcknowledgedWrites(earlier.map(asTransaction)), final);
    const unread = owedBy(final).filter(({ read }) => read === undefined);
    const rounds = Array.from({ length: Math.min(nodes, concurrency) }, (_, node) => {
      const own = final.filter(({ process }) => nodeOf(process) === node);
      const owed = refusesReads(own)
        ? unread
        : owedBy(own).filter(({ read }) => !isOnce || read === undefined);
      const keys = (isRead: boolean) => [
        ...new Set(owed.flatMap(({ write, read }) => ((read !== undefined) === isRead ? [write.key] : []))),
      ];
      const [first, again] = [readsOf(keys(false)), readsOf(keys(true))];
      if (first.length + again.length === 0) return [];
      return pipe(
        // One register that is still missing shows that the node has not caught up, and there may be hundreds.
        concat(
          sequence(first),
          pipe(
            sequence(again),
            until(({ value = null }) => value === null),
          ),
        ),
        until(({ type }) => type === 'fail' || type === 'info'),
        onThreads((thread) => thread === node),
      );
    }).flat();
    return rounds.length === 0 ? undefined : any(...rounds);
  };
  const minPauseMs = (final: readonly Op[]): number =>
    systemCalls === undefined ? 0 : Math.round(pauseShare * unchangedMs(final));
  const waitMs = (newest: ReturnType<typeof valuesRead>, timeoutMs: number, spent: Spent): number => {
    // Nodes that agree can all be behind only if they may serve stale reads. Otherwise, the write is lost.
    const mayCatchUp = allowsStale === true || disagree(newest);
    return mayCatchUp ? catchUpWaitMs(timeoutMs, systemCalls && spent) : timeoutMs;
  };
  return {
    finalGenerator: pipe(
      firstRound,
      furtherRounds({ needs: ({ type }) => type === 'invoke' || type === 'ok', next, minPauseMs }),
    ),
    finalSeesAll: true,
    finalTimeLimit: (timeoutMs, onTimeout) =>
      whileProgressing(writes, timeoutMs, onTimeout, valuesRead, {
        cost: systemCalls,
        waitMs: (newest, spent) => waitMs(newest, timeoutMs(), spent),
      }),
  };
}

function valuesRead(op: Op): readonly (readonly [subject: string, answer: string])[] {
  const steps = op.type === 'ok' ? (asTransaction(op).value as readonly (readonly Json[])[]) : [];
  return steps.map(([, key = null, value = null]) => [
    `${op.node} ${canonicalJson(key)}`,
    canonicalJson(value),
  ]);
}

/** For how long no read has returned anything new. */
function unchangedMs(final: readonly Op[]): number {
  const seen = new Set<string>();
  let changedAt = final[0]?.time ?? 0;
  for (const op of final) {
    const before = seen.size;
    for (const answer of valuesRead(op)) seen.add(answer.join(' '));
    if (seen.size > before) changedAt = op.time;
  }
  return ((final.at(-1)?.time ?? 0) - changedAt) / nanosPerMs;
}

/** Whether two nodes have returned different values for one key. */
function disagree(newest: ReturnType<typeof valuesRead>): boolean {
  const values = newest.map(([subject, answer]) => [subject.slice(subject.indexOf(' ')), answer] as const);
  const last = new Map(values);
  return values.some(([key, answer]) => last.get(key) !== answer);
}

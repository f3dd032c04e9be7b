// Lists the replicas that were still behind after a heal for as long as nobody wrote. The closing lap's writes would hide that they
// catch up only with the next write, which a quiet system may never make.

import { type DataKind, transactionsOf } from '../../../checkers/consistency/final-reads.ts';
import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import { maxOf } from '../../../checkers/extremes.ts';
import { faultSpans } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import { plural } from '../../../checkers/plural.ts';
import { AcknowledgedWrites } from '../../../checkers/transactions/missing-writes.ts';
import { nanosPerSecond } from '../../core/time/clock.ts';
import { excusedEvent } from '../checks/outcome.ts';
import { kindWithStaleReads } from '../checks/stale-replicas.ts';
import { type JudgedRun, roleOf } from '../excuses/excuse.ts';

/** A replica gets this long to reconnect. */
const graceNanos = nanosPerSecond;
/** Each takes a pass over the history. */
const maxPauses = 5;

/** The indexes of a heal, and of the next write's invocation. No fault is active between them. */
interface Pause {
  readonly from: number;
  readonly to: number;
}

/** `behindAtEnd`: the nodes that never caught up, which is reported by itself. */
export function idleReplicas(run: JudgedRun, behindAtEnd: readonly string[]): readonly ExcusedEvent[] {
  const { history } = run.timeline;
  const kind = kindWithStaleReads(run.plan);
  if (kind === undefined) return [];
  const ruling = {
    id: 'idle-replica',
    level: 'detail',
    effect: 'valid',
    reason: 'it may have been waiting for a timer instead',
  } as const;
  const events: ExcusedEvent[] = [];
  for (const pause of pausesAfterHeals(run).slice(-maxPauses)) {
    for (const { node, missing, readAt } of laggingIn(pause, history, kind)) {
      if (behindAtEnd.includes(node)) continue;
      const seconds = ((readAt - history.time(pause.from)) / nanosPerSecond).toFixed(1);
      const sentence = `${node} may catch up only with the next write: ${seconds} s after a heal, and before any write, it still lacked ${plural(missing, 'acknowledged write')}`;
      events.push(...excusedEvent(`${roleOf(node, run)} waited for the next write`, sentence, ruling));
    }
  }
  return events;
}

function pausesAfterHeals({ timeline: { history }, plan }: JudgedRun): readonly Pause[] {
  const spans = faultSpans(history, plan.faults);
  const pauses: Pause[] = [];
  for (const { endIndex: from } of spans) {
    const to = from === undefined ? undefined : nextWrite(history, from);
    if (from === undefined || to === undefined) continue;
    const [begins, ends] = [history.time(from), history.time(to)];
    const isCalm = spans.every((span) => span.to <= begins || span.from >= ends);
    if (isCalm && ends - begins > graceNanos) pauses.push({ from, to });
  }
  return pauses;
}

function nextWrite(history: History, from: number): number | undefined {
  for (let index = from; index < history.length; index++) {
    if (history.type(index) === 'invoke' && !history.isNemesis(index) && !isRead(history.op(index)))
      return index;
  }
  return undefined;
}

function* laggingIn({ from, to }: Pause, history: History, kind: DataKind) {
  const writes = new AcknowledgedWrites(transactionsOf(history, kind), from);
  const reads: Op[] = [];
  for (const op of transactionsOf(history, kind, from)) {
    if (op.index >= to) break;
    if (op.type === 'ok') reads.push(op);
  }
  const isLate = ({ index }: Op): boolean =>
    history.time(history.partner(index)) > history.time(from) + graceNanos;
  for (const [node, own] of Map.groupBy(reads, (op) => op.node)) {
    const times = writes.missingFrom(own, { isFinal: isLate }).flatMap(({ read }) => read?.reader.time ?? []);
    if (node !== undefined && times.length > 0) yield { node, missing: times.length, readAt: maxOf(times) };
  }
}

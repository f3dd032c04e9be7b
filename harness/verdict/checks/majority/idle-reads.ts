// Checks that a Raft store serves reads without a write. Only a storm whose clients take turns withholds writes for long enough.

import { isStorm } from '../../../../checkers/faults/fault-spans.ts';
import type { Op } from '../../../../checkers/history/operation.ts';
import { isRead } from '../../../../checkers/history/reads.ts';
import { list } from '../../../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../../../checkers/plural.ts';
import { clientNodes } from '../../../core/roles.ts';
import { nanosPerMs, nanosPerSecond } from '../../../core/time/clock.ts';
import { isHeldToRaft } from '../../../facts/raft-roles.ts';
import { stopStorm } from '../../../facts/storm-conditions.ts';
import { idleReadsCheck, idleReadsSignature as signature } from '../../names/signatures.ts';
import { asOneCheck, nothingToSay, type Outcome } from '../../outcomes/outcome.ts';
import { errorOf } from '../../record/call-errors.ts';
import { type HealthyPeriod, healthyPeriods } from '../../record/healthy-periods.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { askedNodes, judgeUnserved, mayYetBeExcused, minTimeoutMs } from './majority.ts';

interface Stall {
  readonly period: HealthyPeriod;
  /** Nanoseconds since the start of the run. */
  readonly from: number;
  readonly to: number;
  readonly failures: readonly Op[];
  /** The acknowledgment which shows that the store could serve. */
  readonly write: Op;
}

export function checkIdleReads(run: JudgedRun): Outcome {
  const { plan, timeline } = run;
  const hasTurns = timeline.calls.some(({ outcome }) => outcome.evidence.conditions?.clients === 'turns');
  if (!hasTurns || !isHeldToRaft(plan) || plan.recoveryTimeoutMs === undefined) return nothingToSay;
  const timeoutNanos = Math.max(minTimeoutMs, plan.recoveryTimeoutMs) * nanosPerMs;
  const periods = healthyPeriods(run, 0).filter((period) => isInTurns(period, run));
  const [stall] = periods.flatMap((period) => stallAtEnd(period, timeoutNanos, run) ?? []);
  if (stall !== undefined)
    return judgeUnserved(
      idleReadsCheck,
      { name: signature, sentence: stallText(stall), time: stall.to },
      run,
    );
  const count = periods.flatMap((period) =>
    opsIn(period, run).filter((op) => isServedRead(op, period)),
  ).length;
  if (count === 0) return nothingToSay;
  const result = { validity: 'valid', summary: 'reads succeeded while no client wrote' } as const;
  return asOneCheck(idleReadsCheck, result, { count, unit: 'served-operations' });
}

/** For a run that has not ended: the sentence of a violation that nothing later can excuse. */
export function settledReadStall(run: JudgedRun): string | undefined {
  const result = mayYetBeExcused(run) ? undefined : checkIdleReads(run).parts?.[idleReadsCheck];
  return result?.validity === 'invalid' ? result.summary : undefined;
}

function isInTurns({ from }: HealthyPeriod, { timeline }: JudgedRun): boolean {
  const last = timeline.calls.findLast(
    (call) => call.index < from && (isStorm(call) || call.f === stopStorm),
  );
  return last?.outcome.evidence.conditions?.clients === 'turns';
}

function opsIn({ from, to }: HealthyPeriod, { timeline }: JudgedRun): readonly Op[] {
  const ops = Array.from({ length: to - from }, (_, offset) => timeline.history.op(from + offset));
  return ops.filter(({ process }) => process !== 'nemesis');
}

function isServedRead(op: Op, { majority }: HealthyPeriod): boolean {
  return op.type === 'ok' && isRead(op) && majority.includes(op.node ?? '');
}

/** A stall that ends earlier has needed no write, and one in which writes fail too belongs to other checks. */
function stallAtEnd(period: HealthyPeriod, timeoutNanos: number, run: JudgedRun): Stall | undefined {
  const { history } = run.timeline;
  const ops = opsIn(period, run);
  const last = ops.findLastIndex((op) => !isRead(op) || isServedRead(op, period));
  const [from, to] = [ops[last]?.time ?? history.time(period.from), history.time(period.to)];
  if (to - from < timeoutNanos) return undefined;
  const failures = ops.slice(last + 1).filter(({ error }) => error !== undefined);
  // Any member may lead by now, so each must have been asked late in the stall.
  const asked = failures.filter((op) => op.time > to - timeoutNanos / 2).flatMap(askedNodes);
  const members = clientNodes(run.plan).filter((node) => period.majority.includes(node));
  const write = members.every((node) => asked.includes(node)) ? writeAfter(period, run) : undefined;
  return write && { period, from, to, failures, write };
}

/** The first write that the majority acknowledged after the period, unless a fault or a heal came before it. */
function writeAfter({ to, majority }: HealthyPeriod, { plan, timeline }: JudgedRun): Op | undefined {
  const changes = plan.faults.flatMap((band) => [...band.from, ...band.to]).filter((f) => f !== stopStorm);
  const change = timeline.calls.find(
    ({ index, f, outcome }) => index >= to && changes.includes(f) && outcome.status !== 'skipped',
  );
  return timeline
    .writesBetween(to, change?.index ?? timeline.history.length)
    .find(({ type, node = '' }) => type === 'ok' && majority.includes(node));
}

function stallText({ period, from, to, failures, write }: Stall): string {
  const [since, length] = [from, to - from].map((nanos) => (nanos / nanosPerSecond).toFixed(1));
  const error = failures.flatMap((op) => errorAt(write.node ?? '', op) ?? []).at(-1);
  const detail = error === undefined ? '' : ` after failing reads with "${error}"`;
  return (
    `${signature}: ${list(period.majority)} were up and connected, but all ${plural(failures.length, 'read')} failed ` +
    `for ${length} s from ${since} s on, while no client wrote; ${write.node} then acknowledged a write${detail}`
  );
}

/** A client that follows the leader may have gone on to other nodes. */
function errorAt(node: string, failure: Op): string | undefined {
  const refusal: unknown = Object(failure.ext?.['refusals'])[node];
  if (typeof refusal === 'string') return errorOf({ error: { code: 'refused', message: refusal } });
  return failure.node === node ? errorOf(failure) : undefined;
}

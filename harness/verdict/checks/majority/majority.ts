// Checks that a healthy majority acknowledges a write within the recovery timeout.

import type { CheckResult, NamedViolation } from '../../../../checkers/checker.ts';
import { excused } from '../../../../checkers/excused-event.ts';
import { liveness } from '../../../../checkers/faults/liveness.ts';
import type { History } from '../../../../checkers/history/history.ts';
import type { Op } from '../../../../checkers/history/operation.ts';
import { list } from '../../../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../../../checkers/plural.ts';
import type { ActivityScope } from '../../../../checkers/raft/activity.ts';
import { clientNodes } from '../../../core/roles.ts';
import { nanosPerMs, nanosPerSecond } from '../../../core/time/clock.ts';
import { passedOnField, refusingNodes } from '../../../facts/refusals.ts';
import type { Ruling } from '../../excuses/excuse.ts';
import { excuseOutage } from '../../excuses/excuses.ts';
import { allowedStall } from '../../excuses/outage-excuses.ts';
import { majorityCheck, majoritySignature as signature } from '../../names/signatures.ts';
import type { CheckedRun } from '../../outcomes/check.ts';
import {
  asOneCheck,
  excusedEvent,
  itemOfFailure,
  nothingToSay,
  type Outcome,
  withItems,
} from '../../outcomes/outcome.ts';
import { isAnswer } from '../../record/call-errors.ts';
import { type HealthyPeriod, healthyPeriods } from '../../record/healthy-periods.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { withActivity } from '../recovery/stall-activity.ts';

interface Outage {
  readonly period: HealthyPeriod;
  /** Nanoseconds since the start of the run. */
  readonly from: number;
  readonly to: number;
  readonly attempts: number;
}

interface MajorityOutcome extends Outcome {
  /** The outage that it is about. */
  readonly stall?: ActivityScope;
}

/** A recovery timeout may have been chosen without an election in mind. */
export const minTimeoutMs = 5_000;

export function checkMajority(run: CheckedRun, earlier: Required<Outcome>): Outcome {
  // A system that never recovered is reported as that.
  if (earlier.parts[liveness]?.validity === 'invalid') return nothingToSay;
  return withActivity(judgeMajority(run), majorityCheck, run.raftFindings);
}

/** Says nothing about a run in which no such period outlasted the timeout. Only the periods that end before `endTime` count. */
export function judgeMajority(run: JudgedRun, endTime = Infinity): MajorityOutcome {
  const { recoveryTimeoutMs, nodesAvailableWithMajority: declaring = [] } = run.plan;
  if (recoveryTimeoutMs === undefined) return nothingToSay;
  const timeoutNanos = Math.max(minTimeoutMs, recoveryTimeoutMs) * nanosPerMs;
  const isDeclared = ({ down, cutOff }: HealthyPeriod): boolean =>
    declaring.length > 0 && [...down, ...cutOff].every((node) => declaring.includes(node));
  const periods = healthyPeriods(run, timeoutNanos)
    .filter(({ to }) => run.timeline.history.time(to) < endTime)
    .filter(
      // Two nodes have no majority but both, which is the same as having no fault.
      ({ majority, down, cutOff }) => majority.length + down.length + cutOff.length > 2,
    );
  const outages = periods.flatMap((period) => outageIn(period, timeoutNanos, run) ?? []);
  const owed = outages.find(({ period }) => isDeclared(period));
  if (owed !== undefined) return judgeOutage(owed, timeoutNanos, run);
  const undeclared = outages.find(({ period }) => waiverOf(period, run) === undefined);
  if (undeclared !== undefined) return judgeOutage(undeclared, timeoutNanos, run, undeclaredOutage);
  const events = outages.map((each) =>
    excused({
      excuse: 'majority-outage',
      level: 'detail',
      signature,
      sentence: briefText(each),
      reason: waiverOf(each.period, run) ?? '',
    }),
  );
  const served = periods.filter((period) => isDeclared(period) && hasServedWithoutOthers(period, run));
  const [first] = served;
  if (first === undefined) return { items: events };
  const summary = `writes were acknowledged while ${sidesText(first)}`;
  const evidence = { count: served.length, unit: 'cases' } as const;
  return withItems(asOneCheck(majorityCheck, { validity: 'valid', summary }, evidence), events);
}

const undeclaredOutage: Ruling = {
  id: 'undeclared-majority',
  level: 'detail',
  effect: 'stall',
  reason:
    'the store may need one particular node; set `fixedPrimary: true` in the adapter if it does, and otherwise `availableWithMajority` to true or false',
};

/** The declaration by which the store need not serve in this period. */
function waiverOf({ down, cutOff }: HealthyPeriod, { plan }: JudgedRun): string | undefined {
  if (plan.hasFixedPrimary) return 'the adapter has `fixedPrimary: true`';
  const { indispensableNodes = [], nodes } = plan;
  const absent = down.length + cutOff.length === 0 ? nodes : [...down, ...cutOff];
  const isWaived = absent.some((node) => indispensableNodes.includes(node));
  return isWaived ? 'the adapter has `availableWithMajority: false`' : undefined;
}

/** For a run that has not ended: the sentence of a violation that nothing later can excuse. */
export function settledOutage(run: JudgedRun): string | undefined {
  if (mayYetBeExcused(run)) return undefined;
  // A period must be over, because an exit of one of its nodes voids all of it.
  const { history } = run.timeline;
  const result = judgeMajority(run, history.time(history.length - 1)).parts?.[majorityCheck];
  return result?.validity === 'invalid' ? result.summary : undefined;
}

/** A large clock error excuses all outages of a run, even earlier ones. */
export function mayYetBeExcused({ plan }: JudgedRun): boolean {
  return plan.faults.some(({ name }) => name === 'clock' || name === 'monotonic');
}

function hasServedWithoutOthers({ from, to, down, cutOff }: HealthyPeriod, { timeline }: JudgedRun): boolean {
  return (
    down.length + cutOff.length > 0 && timeline.writesBetween(from, to).some(({ type }) => type === 'ok')
  );
}

/** The first time that the period went without an acknowledged write for this long, although every member was asked. */
function outageIn(period: HealthyPeriod, timeoutNanos: number, run: JudgedRun): Outage | undefined {
  const { history } = run.timeline;
  // A write that began just before the period shows that the store served too.
  const writes = run.timeline.writesBetween(0, period.to).filter(({ index }) => index > period.from);
  const servedAt = writes.filter(({ type }) => type === 'ok').map(({ time }) => time);
  const members = clientNodes(run.plan).filter((node) => period.majority.includes(node));
  const pauses = run.plan.scenario === undefined ? [] : pausesIn(period, writes, history);
  const ends = [...servedAt, ...pauses.flat(), history.time(period.to)].toSorted((a, b) => a - b);
  const pauseStarts = new Set(pauses.map(([start]) => start));
  let from = history.time(period.from);
  for (const to of ends) {
    if (to - from >= timeoutNanos && !pauseStarts.has(from)) {
      const failed = writes.filter((op) => from < op.time && op.time <= to && !isAnswer(op));
      // Any member may lead by now, so each must have failed a write that began late in the outage.
      const asked = failed
        .filter(({ index }) => history.time(history.partner(index)) > from + timeoutNanos / 2)
        .flatMap(askedNodes);
      if (members.every((node) => asked.includes(node))) return { period, from, to, attempts: failed.length };
    }
    from = to;
  }
  return undefined;
}

/** The long times in which a scenario tried no write. They are no outage, even if the next attempt fails on a stale connection. */
function pausesIn(
  period: HealthyPeriod,
  writes: readonly Op[],
  history: History,
): readonly (readonly number[])[] {
  const pauses: (readonly number[])[] = [];
  let lastEnd = history.time(period.from);
  for (const { index, time } of writes) {
    const begun = history.time(history.partner(index));
    if (begun - lastEnd > minTimeoutMs * nanosPerMs) pauses.push([lastEnd, begun]);
    lastEnd = time;
  }
  return pauses;
}

/** The nodes to which a call was sent. A client that knows the leader may not have asked its own node. */
export function askedNodes(completion: Op): readonly (string | undefined)[] {
  const passedOnBy = completion.ext?.[passedOnField];
  const earlier = Array.isArray(passedOnBy) ? passedOnBy.map(String) : [];
  return [...earlier, completion.node, ...refusingNodes(completion, completion)];
}

/** `doubt` makes the outage unknown, unless the user has allowed it. */
function judgeOutage(outage: Outage, timeoutNanos: number, run: JudgedRun, doubt?: Ruling): MajorityOutcome {
  const violation = { name: signature, sentence: outageText(outage), time: outage.from + timeoutNanos };
  const outcome = judgeUnserved(majorityCheck, violation, run, doubt);
  const stall = { nodes: outage.period.majority, from: outage.from, to: outage.to };
  return outcome.parts === undefined ? outcome : { ...outcome, stall };
}

/** For a time in which a healthy majority did not serve. An allowed one is only listed. */
export function judgeUnserved(
  check: string,
  violation: NamedViolation,
  run: JudgedRun,
  doubt?: Ruling,
): Outcome {
  const { name, sentence } = violation;
  const excuse = excuseOutage({ nodes: [] }, run);
  const ruling = excuse?.id === allowedStall.id ? excuse : (doubt ?? excuse);
  const events = excusedEvent(name, sentence, ruling);
  // Unlike after a stall at the end of a run, everything else has been checked.
  if (ruling?.id === allowedStall.id) return { items: events };
  const item = itemOfFailure({ kind: 'check', name: check }, sentence, ruling);
  const result: CheckResult = ruling
    ? { validity: 'unknown', summary: item.detail }
    : { validity: 'invalid', summary: sentence, violations: [violation] };
  return { parts: { [check]: result }, items: [item, ...events] };
}

function briefText({ period, from, to }: Outage): string {
  const without = [...period.down, ...period.cutOff];
  const seconds = ((to - from) / nanosPerSecond).toFixed(1);
  return `${signature} for ${seconds} s${without.length === 0 ? '' : ` without ${list(without)}`}`;
}

function outageText({ period, from, to, attempts }: Outage): string {
  const [since, length] = [from, to - from].map((nanos) => (nanos / nanosPerSecond).toFixed(1));
  return `${signature} for ${length} s from ${since} s on: ${sidesText(period)}, and none of ${plural(attempts, 'write')} succeeded`;
}

function sidesText({ majority, down, cutOff }: HealthyPeriod): string {
  const state = (nodes: readonly string[], text: string): readonly string[] =>
    nodes.length === 0 ? [] : [`${list(nodes)} ${nodes.length === 1 ? 'was' : 'were'} ${text}`];
  return [...state(majority, 'up and connected'), ...state(down, 'down'), ...state(cutOff, 'cut off')].join(
    ', ',
  );
}

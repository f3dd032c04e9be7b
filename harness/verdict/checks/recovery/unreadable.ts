// Checks that the healed store returns the data that it has acknowledged. A key that only gives errors is as lost as a missing one.

import { actions } from '../../../../checkers/actions/steps.ts';
import type { CheckResult } from '../../../../checkers/checker.ts';
import { readsFrom, unreadableKeys } from '../../../../checkers/evidence/unreadable-keys.ts';
import { awaitRecoveryCall } from '../../../../checkers/faults/liveness.ts';
import type { Call, Op } from '../../../../checkers/history/operation.ts';
import { plural } from '../../../../checkers/plural.ts';
import { defined } from '../../../core/defined.ts';
import { clientNodes } from '../../../core/roles.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { excuseOutage } from '../../excuses/excuses.ts';
import { unreadableSignature as signature, unreadableCheck } from '../../names/signatures.ts';
import type { CheckedRun } from '../../outcomes/check.ts';
import { excusedEvent, itemOfFailure, nothingToSay, type Outcome } from '../../outcomes/outcome.ts';
import { errorOf } from '../../record/call-errors.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { isRecovered } from './recovery.ts';

export interface RepeatedRead {
  readonly call: Call;
  /** Absent if any client may make it. */
  readonly thread?: number;
}

interface Unreadable {
  /** By key, the completions of its failed reads. */
  readonly failures: ReadonlyMap<string, readonly Op[]>;
  /** The invocation of the last final read that succeeded on the node. Absent if no node returns these keys. */
  readonly lastAnswered?: Op;
}

/** For a run that has not ended. Nothing is asked of a system whose last lap did not pass. */
export function readsToRepeat(run: JudgedRun): readonly RepeatedRead[] {
  const { history, calls } = run.timeline;
  const lastLap = calls.findLast(({ f }) => f === awaitRecoveryCall);
  if (lastLap !== undefined && lastLap.outcome.status !== 'applied') return [];
  return findUnreadable(run).flatMap(({ failures, lastAnswered }) => {
    const indexes = new Set([...failures.values()].flatMap((reads) => reads.at(-1)?.index ?? []));
    const failed = [...indexes].map((index) => history.op(history.partner(index)));
    if (lastAnswered === undefined) return failed.map((op) => ({ call: callOf(op) }));
    // The last read shows that the node still serves others.
    const thread = Number(lastAnswered.process) % (run.plan.concurrency ?? 1);
    return [...failed, lastAnswered].map((op) => ({ call: callOf(op), thread }));
  });
}

function callOf({ f, key, value }: Op): Call {
  return { f, ...defined({ key, value }) };
}

/** The keys that no node has returned, or else those that single nodes have not, although they serve reads. */
function findUnreadable({ timeline }: JudgedRun): readonly Unreadable[] {
  const { history } = timeline;
  const from = timeline.indexOf('final');
  const isAnswered = ([, completion]: readonly [Op, number]): boolean => history.type(completion) === 'ok';
  const finalReads = readsFrom(history, from);
  if (finalReads.every(isAnswered)) return [];
  const everywhere = unreadableKeys(history, from);
  if (everywhere.size > 0) return [{ failures: everywhere }];
  // A node may own only some keys, and then refuses the others before any fault too.
  const warmUp = readsFrom(history, 0, Math.min(timeline.baselineEnd, from));
  const selective = new Set(warmUp.filter((read) => !isAnswered(read)).map(([{ node }]) => node));
  return [...Map.groupBy(finalReads.filter(isAnswered), ([{ node }]) => node)].flatMap(([node, answered]) => {
    const failures = selective.has(node) ? new Map<string, Op[]>() : unreadableKeys(history, from, node);
    const [lastAnswered] = answered.at(-1) ?? [];
    return failures.size > 0 && lastAnswered !== undefined ? { failures, lastAnswered } : [];
  });
}

export function checkReadable(run: CheckedRun): Outcome {
  // A system that never recovered is reported as that.
  if (!isRecovered(run) || run.checker.name === actions) return nothingToSay;
  return judgeUnreadable(run) ?? nothingToSay;
}

/** Undefined unless all final reads of some acknowledged key have failed. */
export function judgeUnreadable(run: JudgedRun): Outcome | undefined {
  const { recoveryTimeoutMs } = run.plan;
  // Only a run that waits for its recovery repeats its reads.
  if (run.isPartial || recoveryTimeoutMs === undefined) return undefined;
  for (const { failures, lastAnswered } of findUnreadable(run)) {
    // One transaction may read several keys.
    const byIndex = new Map([...failures.values()].flat().map((op) => [op.index, op]));
    const reads = [...byIndex.values()].toSorted((a, b) => a.index - b.index);
    const [first, last] = [reads[0], reads.at(-1)];
    // A node that has stopped serving all reads may only have lost its leadership.
    if (first === undefined || last === undefined || (lastAnswered?.index ?? Infinity) < first.index)
      continue;
    const { history } = run.timeline;
    const ms = (last.time - history.time(history.partner(first.index))) / nanosPerMs;
    const node = lastAnswered?.node;
    const subject = `${plural(reads.length, 'read')}${keysText([...failures.keys()])}${node ? ` on ${node}` : ''}`;
    const sentence = `${signature}: after the last heal, all ${subject} failed for ${Math.floor(ms / 1000)} s, the last with: ${errorOf(last)}; ${advice}`;
    return outcomeOf(sentence, last.time, { node, isCutShort: ms < recoveryTimeoutMs / 2 }, run);
  }
  return undefined;
}

const advice = 'if a key may stay locked for longer, raise --recovery-timeout';

function keysText([key, ...others]: readonly string[]): string {
  if (key === 'null') return '';
  return ` of ${key}${others.length === 0 ? '' : ` and ${plural(others.length, 'other key')}`}`;
}

function outcomeOf(
  sentence: string,
  time: number,
  { node, isCutShort }: { readonly node: string | undefined; readonly isCutShort: boolean },
  run: JudgedRun,
): Outcome {
  const conditions = run.nodeReturns?.find((each) => each.node === node)?.conditions;
  const nodes = node === undefined ? clientNodes(run.plan) : [node];
  const ruling = excuseOutage({ nodes, conditions, isCutShort }, run);
  const item = itemOfFailure({ kind: 'check', name: unreadableCheck }, sentence, ruling);
  const result: CheckResult = ruling
    ? { validity: ruling.effect === 'valid' ? 'valid' : 'unknown', summary: item.detail }
    : { validity: 'invalid', summary: sentence, violations: [{ name: signature, sentence, time }] };
  return {
    parts: { [unreadableCheck]: result },
    items: [item, ...excusedEvent(signature, sentence, ruling)],
  };
}

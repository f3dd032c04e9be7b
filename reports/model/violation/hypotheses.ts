// Guesses the possible causes of a counterexample. Each guess rests on something in the run, such as a fault on the node that answered.
// A shape alone gets none: its typical cause is often wrong, and sends the reader to the wrong code.

import { isGoneAfterWrite } from '../../../checkers/consistency/lasting-loss.ts';
import { asSuspectedLoss } from '../../../checkers/consistency/missing-data.ts';
import type { Counterexample, ViolationShape } from '../../../checkers/counterexample.ts';
import { faultSpans } from '../../../checkers/faults/fault-spans.ts';
import { nodeFaults } from '../../../checkers/faults/node-faults.ts';
import type { Operation } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import { losesAcknowledgedWrite } from '../../../checkers/known-violations.ts';
import { missedChange } from '../../../checkers/linearizability/explain/deleted-key.ts';
import { operationRef } from '../../../checkers/operation-reference.ts';
import { slowDiskFaults } from '../../../harness/facts/disk-faults.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { raftCheck } from '../../../harness/verdict/names.ts';
import { faultActions } from '../faults/fault-history.ts';
import { leaderBases } from '../nodes/leader-bases.ts';
import { type FaultAtOperation, type NodeStates } from '../nodes/node-states.ts';
import { isImported } from '../operations/run-facts.ts';
import { openWriters } from './open-writers.ts';
import { unconnectedNodes } from './unconnected-nodes.ts';
import { certainAt } from './wrong-answers.ts';

const innerChecks = [raftCheck, 'invariants'];

/** One sentence for each cause, the most likely first. */
export function hypotheses(run: TestRun, violation: Counterexample, states: NodeStates): string[] {
  const counterexample = asSuspectedLoss(violation);
  const unconnected = unconnectedNodes(run);
  if (unconnected.length > 0) return unconnected;
  const explanation = run.watched?.explanation ?? run.watched?.minimized?.explanation;
  // A guess from the system calls is better than one from the history.
  if (explanation?.highlights.some(({ isGuess }) => isGuess)) return [];
  // A broken rule or invariant is evidence of a cause, which a guess could only contradict.
  if (innerChecks.some((check) => run.result.parts?.[check]?.validity === 'invalid')) return [];
  // `why` says itself whether a fault is needed.
  return [...causesOf(run, counterexample, states), ...(explanation ? [] : noFault(run, counterexample))];
}

const retryCause =
  'The client or a node sent the call again when no response came, and the store did not deduplicate it.';

const wrongOutcomeCause =
  'The operation was reported as failed although its request had been sent. Such an error must be recorded as unknown.';

function causesOf(run: TestRun, counterexample: Counterexample, states: NodeStates): readonly string[] {
  const { shape, repeated } = counterexample;
  if (shape === 'applied-twice') return [retryCause];
  if (shape === 'failed-took-effect') return [wrongOutcomeCause];
  return [...guesses(run, counterexample, states), ...(repeated === undefined ? [] : [retryCause])];
}

function guesses(run: TestRun, counterexample: Counterexample, states: NodeStates): readonly string[] {
  // A record that a consumer missed may still be in the log, and so may an event that a watch missed.
  const isWatch =
    run.plan.model === 'kv' && ['watch', 'poll'].includes(run.history.f(counterexample.culprit));
  if (isWatch || (counterexample.shape === 'lost-element' && counterexample.mayBeLost === true)) return [];
  // The guesses about a loss blame an acknowledgment that came too early.
  if (counterexample.shape === 'lost-element' && !losesAcknowledgedWrite(counterexample)) return [];
  if (run.plan.nodes.length === 1 && !isImported(run)) return causesOnSingleNode(run, counterexample);
  if (isMissing(counterexample) && wereAllKilled(run, counterexample))
    return [causeAfterRestart(counterexample)];
  return [
    ...earlyAnswer(run, counterexample, states),
    ...missingWriteBack(run, counterexample),
    ...causesOnNodes(counterexample, states, run.plan),
  ];
}

function earlyAnswer(
  { history }: TestRun,
  counterexample: Counterexample,
  { newLeadership }: NodeStates,
): string[] {
  const { shape, culprit, operations } = counterexample;
  if (newLeadership === undefined || newLeadership.node !== history.node(culprit)) return [];
  // What completed after it had taken over is not its predecessor's.
  const isLater = ({ completedAt }: Operation): boolean =>
    completedAt < culprit && history.time(completedAt) > newLeadership.from;
  if (operations.some(isLater)) return [];
  const mayBeUnapplied = lostShapes.includes(shape)
    ? !isGoneAfterWrite(history, counterexample)
    : staleShapes.includes(shape);
  return mayBeUnapplied
    ? ['The new leader may have answered before it had applied all writes of its predecessor.']
    : [];
}

function causesOnSingleNode(run: TestRun, counterexample: Counterexample): readonly string[] {
  const isExplained = isMissing(counterexample) && mayHave('restart', run, counterexample);
  return isExplained ? [causeAfterRestart(counterexample)] : [];
}

function isMissing({ shape }: Counterexample): boolean {
  return lostShapes.includes(shape) || staleShapes.includes(shape);
}

/** No node then has anything in its memory from before, and none can have been a stale leader all along. */
function wereAllKilled({ history, plan }: TestRun, { operations, culprit }: Counterexample): boolean {
  const since = Math.max(
    -1,
    ...operations.flatMap(({ id, completedAt }) => (completedAt < culprit ? id : [])),
  );
  const kills = nodeFaults(history, plan.faults, plan.nodes, Infinity).filter(
    ({ kind, appliedIndex }) => kind === 'dead' && since < appliedIndex && appliedIndex < culprit,
  );
  return (
    since !== -1 &&
    plan.nodes.length > 0 &&
    plan.nodes.every((node) => kills.some((kill) => kill.node === node))
  );
}

function causeAfterRestart(counterexample: Counterexample): string {
  const { shape, mayBeLost, context = [] } = counterexample;
  const change = missedChange(counterexample);
  // Later reads show that the store had not gone back for good.
  if (shape === 'stale-read' && mayBeLost !== true && context.length > 0)
    return `A node answered after the restart, before it had recovered the ${change}.`;
  return `The ${change} was acknowledged before it was on disk, or it was not recovered after the restart.`;
}

function noFault(run: TestRun, counterexample: Counterexample): string[] {
  return mayHave('fault', run, counterexample)
    ? []
    : ['No fault had been applied yet, so this wrong answer does not need one.'];
}

/** What must have been in a run for a guess to make sense. */
type Premise = 'fault' | 'restart';

/** Listed by name, because loading the nemesis for their traits would slow down the start of every check. */
export const withoutRestart = [
  'partition',
  'loss',
  'slow',
  'delay',
  'long-delay',
  'reset',
  'duplicate',
  'reorder',
  'pause',
  'freeze',
  'clock',
  'monotonic',
  'slow-cpu',
  'slow-thread',
  ...slowDiskFaults,
  'transfer',
  'moved shard',
  'group left',
];

/** False only if the run rules it out. Imported histories record no faults. */
function mayHave(premise: Premise, run: TestRun, counterexample: Counterexample): boolean {
  if (isImported(run)) return true;
  const time = certainAt(run.history, counterexample);
  // An injection that failed may still have had an effect.
  const begun = faultActions(run.history, run.plan.faults).filter(
    ({ kind, from }) => kind === 'harm' && from <= time,
  );
  if (premise === 'fault') return begun.length > 0;
  // A restart that was over before the first operation, or struck after the last, has lost nothing of these operations.
  const unrelated = faultSpans(run.history, run.plan.faults).filter(
    ({ struckAt, to }) => to < counterexample.from || struckAt > time,
  );
  return begun.some(
    ({ band, index }) =>
      !withoutRestart.includes(band?.name ?? '') && !unrelated.some(({ startIndex }) => startIndex === index),
  );
}

const staleShapes: readonly ViolationShape[] = ['stale-read', 'reads-backwards', 'wrongly-empty'];
const lostShapes: readonly ViolationShape[] = ['lost-write', 'lost-element', 'lost-append'];

function causesOnNodes(
  counterexample: Counterexample,
  { faults }: NodeStates,
  { reads, hasFixedPrimary }: TestRun['plan'],
): string[] {
  const { shape, culprit } = counterexample;
  if (lostShapes.includes(shape)) {
    const writes = faults.filter(
      ({ operation }) => operation.id !== culprit && !isRead(operation.call, reads),
    );
    const change = missedChange(counterexample);
    return [...new Set(writes.flatMap((each) => causeOfLoss(each, change, hasFixedPrimary !== true) ?? []))];
  }
  if (!staleShapes.includes(shape)) return [];
  const own = faults.filter(({ operation }) => operation.id === culprit);
  return [...own.flatMap((each) => causeOfStaleness(each) ?? []), ...earlyTakeover(own, faults)];
}

/** `own` are the faults on the node that returned the stale value. */
function earlyTakeover(
  own: readonly FaultAtOperation[],
  all: readonly FaultAtOperation[],
): readonly string[] {
  const stale = own.find(({ fault }) => fault.kind === 'cut-off')?.fault.node;
  const skewed = all.find(({ fault }) => fault.kind === 'clock' && fault.node !== stale)?.fault.node;
  if (stale === undefined || skewed === undefined) return [];
  return [`${skewed} may have considered ${stale}'s lease expired, because its own clock was skewed.`];
}

/** `fault` is a fault on the node that acknowledged the lost write. */
function causeOfLoss(
  { fault: { node, kind, fault }, timing }: FaultAtOperation,
  change: string,
  canFailOver: boolean,
): string | undefined {
  if (kind === 'cut-off')
    return `${node} may have acknowledged the ${change} before a majority had it${canFailOver ? ', and discarded it after a failover' : ''}.`;
  if (kind !== 'dead' || timing === 'healing') return undefined;
  // Only a power loss drops the page cache.
  const step = fault === 'power' ? 'synced' : 'written';
  return `${node} may have acknowledged the ${change} before it was replicated or ${step} to disk.`;
}

/** `fault` is a fault on the node that returned the stale value. */
function causeOfStaleness({ fault: { node, kind }, timing }: FaultAtOperation): string | undefined {
  if (timing === 'injecting') return undefined;
  if (kind === 'cut-off')
    return `${node} may have answered from its own state without contacting a majority.`;
  if (kind === 'paused')
    return `${node} may have relied on a leadership or lease that expired during the pause.`;
  if (kind === 'clock') return `${node} may have relied on a lease that it measured with the skewed clock.`;
  const hasRestarted = kind === 'dead' && timing !== 'overlapping';
  return hasRestarted ? `${node} may have answered after its restart before it had caught up.` : undefined;
}

/** A read returned the value of a write that was still in progress during the next read, which did not see it. */
function missingWriteBack(run: TestRun, counterexample: Counterexample): string[] {
  // Only stores without a leader write back, and their traffic may seem to have a center too. A file does not say whether it had one.
  if (isImported(run) || leaderBases(run).some((basis) => basis !== 'traffic')) return [];
  const last = counterexample.operations.find(({ id }) => id === counterexample.culprit);
  if (last === undefined || last.call.f !== 'read') return [];
  const seen = openWriters(counterexample, run.history).find(
    ({ read, writer }) => read.completedAt < last.invokedAt && writer.completedAt > last.invokedAt,
  );
  if (seen === undefined) return [];
  return [
    `Missing write-back: ${operationRef(seen.writer.id)} had not completed when ${operationRef(last.id)} began, so only some nodes may have had its value. A read must write its value to a majority before returning it.`,
  ];
}

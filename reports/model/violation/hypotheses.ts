// Guesses the possible causes of a counterexample from its shape and from the state of its nodes. Every report marks them as guesses.

import { isGoneAfterWrite } from '../../../checkers/consistency/lasting-loss.ts';
import { asSuspectedLoss } from '../../../checkers/consistency/missing-data.ts';
import type { Counterexample, ViolationShape } from '../../../checkers/counterexample.ts';
import { faultSpans } from '../../../checkers/faults/fault-spans.ts';
import { nodeFaults } from '../../../checkers/faults/node-faults.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import { losesAcknowledgedWrite } from '../../../checkers/known-violations.ts';
import {
  isLostPlainWrite,
  missedChange,
  missesDelete,
} from '../../../checkers/linearizability/explain/deleted-key.ts';
import { operationRef } from '../../../checkers/operation-reference.ts';
import { slowDiskFaults } from '../../../harness/facts/disk-faults.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { faultActions } from '../faults/fault-history.ts';
import { leaderBases } from '../nodes/leader-bases.ts';
import { type FaultAtOperation, maxPollDelayNanos, type NodeStates } from '../nodes/node-states.ts';
import { isImported } from '../operations/run-facts.ts';
import { openWriters } from './open-writers.ts';
import { unconnectedNodes } from './unconnected-nodes.ts';
import { certainAt } from './wrong-answers.ts';

/** One sentence for each cause, the most likely first. */
export function hypotheses(run: TestRun, violation: Counterexample, states: NodeStates): string[] {
  const counterexample = asSuspectedLoss(violation);
  const unconnected = unconnectedNodes(run);
  if (unconnected.length > 0) return unconnected;
  const explanation = run.watched?.explanation ?? run.watched?.minimized?.explanation;
  // A guess from the system calls is better than one from the history.
  if (explanation?.highlights.some(({ isGuess }) => isGuess)) return [];
  // `why` says itself whether a fault is needed.
  return [...causesOf(run, counterexample, states), ...(explanation ? [] : noFault(run, counterexample))];
}

const retryCause =
  'The client or a node sent the call again when no response came, and the store did not deduplicate it.';

function causesOf(run: TestRun, counterexample: Counterexample, states: NodeStates): readonly string[] {
  const { shape, repeated } = counterexample;
  if (shape === 'applied-twice') return [retryCause];
  const causes = [...causesOfReturn(run, counterexample, states), ...guesses(run, counterexample, states)];
  const mayBeRetry = repeated !== undefined && !retryShapes.includes(shape);
  return mayBeRetry ? [...causes, retryCause] : causes;
}

/** The shapes whose typical cause is a retry anyway. */
const retryShapes: readonly ViolationShape[] = ['appended-twice', 'taken-twice', 'failed-cas'];

/** A node that is cut off may just not have heard of the delete, and a store that loses plain writes needs no other cause. */
function causesOfReturn(
  run: TestRun,
  counterexample: Counterexample,
  { faults }: NodeStates,
): readonly string[] {
  const isCutOff = faults.some(
    ({ operation, fault }) => operation.id === counterexample.culprit && fault.kind === 'cut-off',
  );
  const losesWrites = (run.result.counterexamples ?? []).some(isLostPlainWrite);
  if (!missesDelete(counterexample) || isCutOff || losesWrites || !mayHave('fault', run, counterexample))
    return [];
  return [
    'A node may have merged a snapshot into its state instead of replacing that state, or dropped a tombstone too early.',
  ];
}

function guesses(run: TestRun, counterexample: Counterexample, states: NodeStates): readonly string[] {
  // A record that a consumer missed may still be in the log, and so may an event that a watch missed.
  const isWatch =
    run.plan.model === 'kv' && ['watch', 'poll'].includes(run.history.f(counterexample.culprit));
  if (isWatch || (counterexample.shape === 'lost-element' && counterexample.mayBeLost === true)) return [];
  // The usual causes of a loss are about an acknowledgement that came too early.
  if (counterexample.shape === 'lost-element' && !losesAcknowledgedWrite(counterexample)) return [];
  if (run.plan.nodes.length === 1 && !isImported(run)) return causesOnSingleNode(run, counterexample);
  if (isMissing(counterexample) && wereAllKilled(run, counterexample))
    return [causeAfterRestart(counterexample)];
  const specific = [
    ...missingWriteBack(run, counterexample),
    ...causesOnNodes(counterexample, states, run.plan),
  ];
  const early = earlyAnswer(run, counterexample, states);
  const isExplained = specific.length > 0 || (early.length > 0 && staleShapes.includes(counterexample.shape));
  return [...early, ...(isExplained ? specific : commonCauses(counterexample, run))];
}

function earlyAnswer(
  { history }: TestRun,
  counterexample: Counterexample,
  { newLeadership }: NodeStates,
): string[] {
  const { shape, culprit } = counterexample;
  if (newLeadership === undefined || newLeadership.node !== history.node(culprit)) return [];
  const mayBeUnapplied = lostShapes.includes(shape)
    ? !isGoneAfterWrite(history, counterexample)
    : staleShapes.includes(shape);
  return mayBeUnapplied
    ? ['The new leader may have answered before it had applied all writes of its predecessor.']
    : [];
}

/** The shapes whose typical causes assume replicas or a leader. */
const replicationShapes: readonly ViolationShape[] = [
  'stale-read',
  'lost-write',
  'reads-backwards',
  'double-cas',
  'taken-twice',
  'out-of-order',
  'lost-element',
  'reads-disagree',
  'two-holders',
  'token-went-back',
];

function causesOnSingleNode(run: TestRun, counterexample: Counterexample): readonly string[] {
  if (isMissing(counterexample) && mayHave('restart', run, counterexample))
    return [causeAfterRestart(counterexample)];
  return replicationShapes.includes(counterexample.shape) ? [] : commonCauses(counterexample, run);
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
type Premise = 'fault' | 'restart' | 'leader' | 'failover';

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

/** False only if the run rules it out. Imported histories record neither faults nor leaders. */
function mayHave(premise: Premise, run: TestRun, counterexample: Counterexample): boolean {
  if (isImported(run)) return true;
  if (premise === 'failover' && run.plan.hasFixedPrimary) return false;
  if (premise === 'leader' || premise === 'failover') {
    const lines = run.watched?.leaders ?? [];
    const until = certainAt(run.history, counterexample) + maxPollDelayNanos;
    const leaderships = new Set(
      lines.flatMap(({ node, term, time }) => (term === undefined || time > until ? [] : `${node} ${term}`)),
    );
    return lines.length === 0 || leaderships.size > (premise === 'leader' ? 0 : 1);
  }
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

/** Anomalies in which a transaction overwrote or missed what another one did concurrently. */
const missedConflict = /^G(?:-single|2|-nonadjacent)(?!.*(?:realtime|process))/;

function commonCauses(counterexample: Counterexample, run: TestRun): readonly string[] {
  const { shape, evidence } = counterexample;
  if (evidence?.kind === 'cycle' && !missedConflict.test(evidence.anomaly)) return [];
  if (evidence !== undefined && shape === 'reads-disagree')
    return ['An update did not reach all nodes, or they merged concurrent updates differently.'];
  const causes = shape === 'lost-write' ? causesOfLost(missedChange(counterexample)) : typicalCauses[shape];
  return [causes].flat().flatMap((cause) => {
    if (typeof cause === 'string') return [cause];
    return mayHave(cause.needs, run, counterexample) ? [cause.text] : (cause.otherwise ?? []);
  });
}

/** `otherwise` replaces `text` in a run that rules out the premise. */
type Cause = string | { readonly needs: Premise; readonly text: string; readonly otherwise?: string };

function causesOfLost(change: string): readonly Cause[] {
  return [
    {
      needs: 'restart',
      text: `The ${change} was acknowledged before a majority had it on disk, and was lost with the nodes that had it.`,
      otherwise: `The ${change} was acknowledged before a majority had it.`,
    },
    {
      needs: 'failover',
      text: `A node without the ${change} became leader, or an old copy of the data was restored.`,
      otherwise: `An older value replaced the ${change}.`,
    },
  ];
}

/** Typical causes of the other shapes. */
const typicalCauses: Readonly<Record<Exclude<ViolationShape, 'lost-write'>, Cause | readonly Cause[]>> = {
  'stale-read': {
    needs: 'leader',
    text: 'A follower served the read from stale state, or a leader served it without confirming its leadership.',
    otherwise: 'A node served the read from stale state.',
  },
  'never-written':
    'The response belongs to another key or request (mixed-up responses on a connection, a reused buffer), or a client outside this history wrote the value.',
  'failed-took-effect':
    'The operation was reported as failed although its request had been sent. Such an error must be recorded as unknown.',
  'reads-backwards': [
    'A lagging node served the second read.',
    {
      needs: 'restart',
      text: 'The state itself went backwards: a node restarted without data that it had already returned.',
    },
  ],
  'double-cas': {
    needs: 'leader',
    text: 'The comparison and the write were not atomic, or two leaders accepted one cas each.',
    otherwise: 'The comparison and the write were not atomic.',
  },
  'failed-cas': 'The comparison used stale state, or the cas took effect and the response came from a retry.',
  'taken-twice': {
    needs: 'leader',
    text: 'The operation was retried after its response was lost, or two leaders executed one each.',
    otherwise: 'The operation was retried after its response was lost, or two nodes executed one each.',
  },
  'out-of-order': 'Different nodes received the elements in different orders.',
  'wrongly-empty': 'The response came from stale state.',
  'lost-element': {
    needs: 'restart',
    text: 'The element was acknowledged before a majority had it on disk, and was lost.',
    otherwise:
      'A concurrent update overwrote the element, or it was acknowledged before it had reached the other nodes.',
  },
  'resurrected-element': 'A retry added the element again after its removal, or the removal was lost.',
  'reads-disagree': 'The reads were served by nodes that applied the operations in different orders.',
  'impossible-count': 'An addition was lost, or applied twice because a retry was not deduplicated.',
  'wrong-total':
    'A transfer was not atomic, two transfers read the same balance, or the read combined two states.',
  'two-holders':
    'The lock was reassigned because its holder seemed dead, or by a leader that did not know about the holder.',
  'released-by-another': 'The lock had been reassigned without notifying its holder.',
  'stale-write': 'The fencing token was not checked atomically with the write.',
  'token-went-back': 'The token counter was lost with a leader, or each node has its own.',
  'lost-append': 'Two appends were based on the same state, and the later one overwrote the earlier.',
  'appended-twice':
    'The operation was retried after its response was lost, and the retry was not deduplicated.',
  'applied-twice': retryCause,
  'torn-read': 'The read combined two states while a change was in progress.',
  cycle: 'The transactions read from different snapshots, and the conflict between them was not detected.',
  other: [],
};

/** A read returned the value of a write that was still in progress during the next read, which did not see it. */
function missingWriteBack(run: TestRun, counterexample: Counterexample): string[] {
  // Only stores without a leader write back, and their traffic may seem to have a center too.
  if (leaderBases(run).some((basis) => basis !== 'traffic')) return [];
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

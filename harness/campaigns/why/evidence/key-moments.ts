// Chooses the calls that explain a violation best, and says what is remarkable about each. Every sentence states only what the
// journal shows. A correct system may do the same, and no rerun tests it, so whatever suggests a cause is marked as a guess.

import { asSuspectedLoss } from '../../../../checkers/consistency/missing-data.ts';
import type { Counterexample, ViolationShape } from '../../../../checkers/counterexample.ts';
import {
  type Activity,
  type Call,
  clientMachine,
  type FileWrite,
  type Transfer,
} from '../inspection/journal.ts';
import { failureText, fileText, rangeText } from './call-text.ts';
import { fateOf } from './dropped-bytes.ts';
import { type FollowedOperation, isDataWrite, isReply } from './follow-operation.ts';
import type { Traffic } from './traffic.ts';

export interface KeyMoment {
  readonly text: string;
  readonly call: Call;
  readonly followed?: FollowedOperation;
  /** The text suggests a cause. */
  readonly isGuess?: true;
}

export interface Scene {
  readonly traffic: Traffic;
  /** When the violation was certain. */
  readonly until: number;
  readonly nodeCount: number;
  /** `operation 12 (write 5)`. */
  readonly nameOf: (followed: FollowedOperation) => string;
}

const lossShapes: readonly ViolationShape[] = ['lost-write', 'lost-element', 'lost-append'];
const staleShapes: readonly ViolationShape[] = ['stale-read', 'reads-backwards', 'wrongly-empty'];

/** `others` are searched, in their order, only if the counterexample's own operations show nothing remarkable. */
export function keyMoments(
  violation: Counterexample,
  shown: readonly FollowedOperation[],
  others: Iterable<FollowedOperation>,
  scene: Scene,
): readonly KeyMoment[] {
  const { shape, culprit } = asSuspectedLoss(violation);
  const answered = shown.find(({ operation }) => operation.id === culprit);
  const writes = shown.filter(({ operation }) => !operation.isRead).reverse();
  const acknowledged = writes.find((each) => each !== answered && each.operation.outcome === 'ok');
  const isLoss = lossShapes.includes(shape);
  const isStale = staleShapes.includes(shape);
  const firstOf = (find: typeof diskMoment, among: Iterable<FollowedOperation>): KeyMoment | undefined => {
    for (const followed of among) {
      const moment = find(followed, scene);
      if (moment !== undefined) return { ...moment, isGuess: true };
    }
    return undefined;
  };
  const ofAcknowledged: typeof diskMoment = (each) =>
    each.operation.outcome === 'ok' ? diskMoment(each, scene) : undefined;
  const onDisk =
    firstOf(diskMoment, writes) ?? (isLoss || isStale ? undefined : firstOf(ofAcknowledged, others));
  // If a write is lost, or the replicas have diverged, no other node could have given the right answer.
  const answer = answered && replyMoment(answered, scene, !isLoss && shape !== 'reads-disagree');
  const write = onDisk?.followed ?? acknowledged;
  const acknowledgment = write?.operation.outcome === 'ok' ? replyMoment(write, scene) : undefined;
  const wasStopped = acknowledgment !== undefined && hasStopped(acknowledgment.call, scene);
  const order = isLoss || onDisk || wasStopped ? [onDisk, acknowledgment, answer] : [answer];
  return order
    .filter((moment) => moment !== undefined)
    .filter((moment, index, all) => all.findIndex(({ call }) => call === moment.call) === index);
}

/** What became of the node between the call and the violation. */
function eventsAfter({ node, time }: Call, { traffic, until }: Scene): readonly Activity[] {
  return traffic.between(time, until).filter((event) => event.node === node);
}

function hasStopped(call: Call, scene: Scene): boolean {
  return eventsAfter(call, scene).some((event) => isStop(event, call));
}

function isStop(event: Activity, { process }: Call): boolean {
  return event.kind === 'power' || (event.kind === 'end' && event.process === process);
}

/** A node that has written since its reply may have stored the operation then. */
function hasStoppedBeforeWriting(call: Call, scene: Scene): boolean {
  const next = eventsAfter(call, scene).find((event) => isDataWrite(event) || isStop(event, call));
  return next !== undefined && isStop(next, call);
}

/** A write for the operation that failed, whose sync failed, or that a power loss dropped. The node that replied comes first. */
function diskMoment(followed: FollowedOperation, { traffic, until, nameOf }: Scene): KeyMoment | undefined {
  const replier = replyOf(followed)?.node;
  const writes = [...followed.calls.keys()]
    .filter(isDataWrite)
    .sort((a, b) => Number(b.node === replier) - Number(a.node === replier));
  for (const write of writes) {
    const purpose = `${followed.calls.get(write) === 'certain' ? 'for' : 'during'} ${nameOf(followed)}`;
    const subject = `${write.node}'s write of ${rangeText(write)} ${purpose}`;
    const { synced, dropped } = fateOf(write, traffic, until);
    const failure = failureText(write);
    if (failure !== undefined && !wasCompleted(write, writes))
      return { text: `${subject} ${failure}`, call: write, followed };
    if (synced !== undefined && failureText(synced) !== undefined)
      return {
        text: `The sync of ${subject} ${failureText(synced)}, which drops these bytes`,
        call: synced,
        followed,
      };
    if (dropped === undefined) continue;
    const text = dropped.isWholeFile
      ? `${write.node} wrote ${rangeText(write)} ${purpose}, and a power loss dropped the file, whose directory was not synced`
      : `A power loss dropped ${rangeText(write, dropped.start, dropped.end)}, which ${write.node} had written ${purpose} and not synced`;
    return { text, call: write, followed };
  }
  return undefined;
}

/** Whether a later call wrote the end of the bytes. */
function wasCompleted({ node, path, time, offset, size }: FileWrite, writes: readonly FileWrite[]): boolean {
  return writes.some(
    (later) =>
      later.node === node &&
      later.path === path &&
      later.time > time &&
      later.result > 0 &&
      later.offset + later.result >= offset + size,
  );
}

export function replyOf({ calls }: FollowedOperation): Transfer | undefined {
  return [...calls.keys()].findLast(isReply);
}

function replyMoment(followed: FollowedOperation, scene: Scene, needsPeers = true): KeyMoment | undefined {
  const reply = replyOf(followed);
  if (reply === undefined) return undefined;
  const { operation, calls } = followed;
  const request = [...calls.keys()].find(({ kind, node }) => kind === 'receive' && node === reply.node);
  const meanwhile = scene.traffic
    .between(request?.time ?? operation.from, reply.time)
    .filter(({ node }) => node === reply.node);
  const hasHeard = meanwhile.some(
    (event) => event.kind === 'receive' && event.peer !== clientMachine && event.peer !== reply.node,
  );
  const hasWritten = meanwhile.some((event) => isDataWrite(event) || event.kind === 'synced');
  // A proxy acknowledges writes that another node stores.
  const keepsData = scene.traffic.activity.some((event) => isDataWrite(event) && event.node === reply.node);
  const isAcknowledgment = !operation.isRead && operation.outcome === 'ok';
  const remarks = [
    isAcknowledgment && hasWritten && unsyncedText(followed, reply, scene),
    isAcknowledgment &&
      !hasWritten &&
      keepsData &&
      hasStoppedBeforeWriting(reply, scene) &&
      'without writing or syncing a file',
    needsPeers && scene.nodeCount > 1 && !hasHeard && 'without hearing from another node',
  ].filter(Boolean);
  const text = `${reply.node} ${isAcknowledgment ? 'acknowledged' : 'answered'} ${scene.nameOf(followed)} ${remarks.join(' and ')}`;
  return { text: text.trim(), call: reply, followed, ...(remarks.length > 0 && { isGuess: true }) };
}

/** A late write matters only if the process then stopped, and a late sync only if the page cache was then lost. */
function unsyncedText({ calls }: FollowedOperation, reply: Transfer, scene: Scene): string | undefined {
  const writes = [...calls.keys()].filter(isDataWrite).filter(({ node }) => node === reply.node);
  const [first] = writes;
  if (first === undefined || calls.get(first) !== 'certain') return undefined;
  if (first.time > reply.time)
    return hasStopped(reply, scene) ? `before writing it to ${fileText(first)}` : undefined;
  if (failureText(first) !== undefined && !wasCompleted(first, writes))
    return 'although that write had failed';
  const results = writes
    .filter(({ time }) => time < reply.time)
    .map((write) => (write.isSynchronous ? 0 : fateOf(write, scene.traffic, reply.time).synced?.result));
  if (results.includes(0)) return undefined;
  if (results.some((result) => result !== undefined)) return 'although that sync had failed';
  const isCacheLost = eventsAfter(reply, scene).some(
    (event) => event.kind === 'power' || (event.kind === 'synced' && failureText(event) !== undefined),
  );
  return isCacheLost ? `before ${fileText(first)} was synced` : undefined;
}

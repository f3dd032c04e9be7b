// Chooses the calls that explain a violation best, and says what is remarkable about each. Every sentence states only what the
// journal shows.

import type { Counterexample, ViolationShape } from '../../../checkers/counterexample.ts';
import { pushTo } from '../../../checkers/push-to.ts';
import { durationText } from '../../../reports/text/time-text.ts';
import { type Call, clientMachine, type FileWrite, type Transfer } from '../inspection/journal.ts';
import { failureText, fileText, rangeText } from './call-text.ts';
import { mentionAt } from './client-operations.ts';
import { fateOf } from './dropped-bytes.ts';
import { type FollowedOperation, isDataWrite, isReply } from './follow-operation.ts';
import { isResend } from './resends.ts';
import type { Traffic } from './traffic.ts';

export interface KeyMoment {
  readonly text: string;
  readonly call: Call;
  readonly followed?: FollowedOperation;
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
  { shape, culprit }: Counterexample,
  shown: readonly FollowedOperation[],
  others: Iterable<FollowedOperation>,
  scene: Scene,
): readonly KeyMoment[] {
  const answered = shown.find(({ operation }) => operation.id === culprit);
  const writes = shown.filter(({ operation }) => !operation.isRead).reverse();
  const acknowledged = writes.find((each) => each !== answered && each.operation.outcome === 'ok');
  const isLoss = lossShapes.includes(shape);
  const isStale = staleShapes.includes(shape);
  const firstOf = (find: typeof diskMoment, among: Iterable<FollowedOperation>): KeyMoment | undefined => {
    for (const followed of among) {
      const moment = find(followed, scene);
      if (moment !== undefined) return moment;
    }
    return undefined;
  };
  const anyMoment: typeof diskMoment = (each) =>
    (each.operation.outcome === 'ok' ? diskMoment(each, scene) : undefined) ?? repeatMoment(each, scene);
  const remarkable =
    firstOf(diskMoment, writes) ??
    firstOf(repeatMoment, writes) ??
    (isLoss || isStale ? undefined : firstOf(anyMoment, others));
  const answer = answered && replyMoment(answered, scene);
  const isOnDisk = remarkable !== undefined && remarkable.call.kind !== 'send';
  const write = isOnDisk ? remarkable.followed : acknowledged;
  const acknowledgment = write?.operation.outcome === 'ok' ? replyMoment(write, scene) : undefined;
  const wasStopped = acknowledgment !== undefined && hasStopped(acknowledgment.call, scene);
  const blamesWrite = isLoss || isOnDisk || wasStopped;
  const writer =
    blamesWrite && write && acknowledgment ? writerMoment(write, acknowledgment.call, scene) : undefined;
  const ofRead = isStale ? [answer, remarkable] : [remarkable, answer];
  const order = blamesWrite ? [remarkable, acknowledgment, writer, answer] : ofRead;
  return order
    .filter((moment) => moment !== undefined)
    .filter((moment, index, all) => all.findIndex(({ call }) => call === moment.call) === index);
}

/** If the node never wrote the operation, its previous write shows the code that would have. */
function writerMoment(followed: FollowedOperation, reply: Call, { traffic }: Scene): KeyMoment | undefined {
  if ([...followed.calls.keys()].some((call) => isDataWrite(call) && call.node === reply.node))
    return undefined;
  const call = traffic
    .between(-Infinity, reply.time)
    .filter(isDataWrite)
    .findLast(({ node }) => node === reply.node);
  return (
    call && {
      text: `${call.node} had last written a file (${fileText(call)}) ${durationText(reply.time - call.time)} before that reply`,
      call,
    }
  );
}

function hasStopped({ node, process, time }: Call, { traffic, until }: Scene): boolean {
  return traffic
    .between(time, until)
    .some((event) => event.kind === 'end' && event.node === node && event.process === process);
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

/** The same request, apart from numbers such as its ID, was sent to one node twice and read twice. */
function repeatMoment(followed: FollowedOperation, { traffic, nameOf }: Scene): KeyMoment | undefined {
  const seen = new Map<string, Transfer[]>();
  for (const [call, certainty] of followed.calls) {
    if (call.kind !== 'send' || certainty !== 'certain' || call.peer === clientMachine) continue;
    const receive = traffic.receiveOf(call);
    if (receive === undefined || mentionAt(followed.operation, call.bytes) < 0) continue;
    const link = `${call.node} ${receive.node}`;
    const sender = call.node === clientMachine ? 'The client' : call.node;
    if (seen.get(link)?.some((first) => isResend(first, call, followed.operation, traffic)))
      return {
        text: `${sender} sent ${nameOf(followed)} to ${receive.node} a second time, and ${receive.node} received both`,
        call,
        followed,
      };
    pushTo(seen, link, call);
  }
  return undefined;
}

export function replyOf({ calls }: FollowedOperation): Transfer | undefined {
  return [...calls.keys()].findLast(isReply);
}

function replyMoment(followed: FollowedOperation, scene: Scene): KeyMoment | undefined {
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
    isAcknowledgment && !hasWritten && keepsData && 'before any write or sync of a file',
    scene.nodeCount > 1 && !hasHeard && 'without hearing from another node',
  ].filter(Boolean);
  const text = `${reply.node} ${isAcknowledgment ? 'acknowledged' : 'answered'} ${scene.nameOf(followed)} ${remarks.join(' and ')}`;
  return { text: text.trim(), call: reply, followed };
}

function unsyncedText({ calls }: FollowedOperation, reply: Transfer, { traffic }: Scene): string | undefined {
  const writes = [...calls.keys()].filter(isDataWrite).filter(({ node }) => node === reply.node);
  const [first] = writes;
  if (first === undefined || calls.get(first) !== 'certain') return undefined;
  if (first.time > reply.time) return `before writing it to ${fileText(first)}`;
  if (failureText(first) !== undefined && !wasCompleted(first, writes))
    return 'although that write had failed';
  const results = writes
    .filter(({ time }) => time < reply.time)
    .map((write) => (write.isSynchronous ? 0 : fateOf(write, traffic, reply.time).synced?.result));
  if (results.includes(0)) return undefined;
  return results.every((result) => result === undefined)
    ? `before ${fileText(first)} was synced`
    : 'although that sync had failed';
}

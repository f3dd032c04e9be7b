// The calls of a history, paired and worded without any code of the checkers or reports, so that a bug there cannot hide here too.

import type { Op } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';

export interface RecordedCall {
  /** Counted from 1, as in reports. */
  readonly number: number;
  readonly process: Op['process'];
  readonly node: string | undefined;
  readonly f: string;
  readonly key: string | undefined;
  readonly argument: Json | undefined;
  readonly outcome: 'ok' | 'fail' | 'info';
  /** The completion; absent if none was recorded. */
  readonly reply: Op | undefined;
  /** Undefined unless the outcome is `ok`. */
  readonly result: Json | undefined;
  /** Positions in the history. `end` is Infinity if the outcome is unknown. */
  readonly start: number;
  readonly end: number;
  /** Nanoseconds. */
  readonly startTime: number;
  readonly endTime: number;
}

export function pairCalls(ops: readonly Op[]): RecordedCall[] {
  const open = new Map<Op['process'], Op>();
  const replies = new Map<Op, Op>();
  for (const op of ops) {
    const invocation = open.get(op.process);
    if (op.type === 'invoke') open.set(op.process, op);
    else if (invocation !== undefined) replies.set(invocation, op);
  }
  return ops
    .filter(({ type }) => type === 'invoke')
    .map((op, i) => {
      const reply = replies.get(op);
      const outcome = reply?.type === 'ok' || reply?.type === 'fail' ? reply.type : 'info';
      const isOpen = reply === undefined || (outcome === 'info' && op.process !== 'nemesis');
      return {
        number: i + 1,
        process: op.process,
        node: reply?.node ?? op.node,
        f: op.f,
        key: op.key,
        argument: op.value,
        outcome,
        reply,
        result: outcome === 'ok' ? reply?.value : undefined,
        start: op.index,
        end: isOpen ? Infinity : reply.index,
        startTime: op.time,
        endTime: isOpen ? Infinity : reply.time,
      };
    });
}

export function precedes(a: RecordedCall, b: RecordedCall): boolean {
  return a.end < b.start;
}

export function isOk({ outcome }: RecordedCall): boolean {
  return outcome === 'ok';
}

export function listOf(value: Json | undefined): readonly Json[] {
  return Array.isArray(value) ? (value as readonly Json[]) : [];
}

/** A value as sentences show it. */
export function show(value: Json | undefined): string {
  if (value === undefined) return 'absent';
  const text = JSON.stringify(value);
  const items = listOf(value).map((item) => JSON.stringify(item));
  if (text.length <= 100 || items.length <= 8) return text;
  return `[${items.slice(0, 4).join()},…,${items.slice(-4).join()}] (${items.length} values)`;
}

export function actorOf({ node, process }: RecordedCall): string {
  return node ?? `process ${process}`;
}

/** `the write of 2`. */
export function nounsOf({ f, argument, result }: RecordedCall): string[] {
  const [from, to] = listOf(argument);
  if (f === 'cas') return [`the cas from ${show(from)} to ${show(to)}`];
  if (argument !== undefined) return [`the ${f} of ${show(argument)}`];
  return [`the ${f}`, ...(result === undefined ? [] : [`the ${f} of ${show(result)}`])];
}

const verbs: Readonly<Record<string, string>> = {
  acquire: 'acquired the lock as',
  add: 'added',
  append: 'appended',
  dequeue: 'dequeued',
  enqueue: 'enqueued',
  generate: 'generated',
  poll: 'polled',
  pop: 'popped',
  push: 'pushed',
  put: 'put',
  read: 'read',
  release: 'released the lock as',
  remove: 'removed',
  send: 'sent',
  write: 'wrote',
};

/** The true statements of what the call did, such as `read 1`. None for an unknown outcome. */
export function deedsOf({ f, argument, result, outcome, reply }: RecordedCall): string[] {
  if (f === 'cas') {
    const change = `from ${show(listOf(argument)[0])} to ${show(listOf(argument)[1])}`;
    if (outcome !== 'fail') return outcome === 'ok' ? [`changed the value ${change}`] : [];
    const found = reply?.found && [`failed the cas ${change} because it found ${show(reply.found.value)}`];
    return [`failed the cas ${change}`, ...(found ?? [])];
  }
  if (outcome !== 'ok') return [];
  if (f === 'delete') return ['deleted the key'];
  const verb = verbs[f] ?? `called ${f}`;
  if (argument !== undefined) {
    const deed = `${verb} ${show(argument)}`;
    return result === undefined ? [deed] : [deed, `${deed} and got ${show(result)}`];
  }
  if (result !== undefined) return [`${verb} ${show(result)}`];
  return [f === 'read' ? 'found the key absent' : `found nothing to ${f}`];
}

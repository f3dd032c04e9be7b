// Follows an operation through the nodes. A call belongs to it if the thread that read its request makes the call next, if the
// call's bytes name its key and value, or if the call answers or syncs another of its calls.

import { isOutputFile } from '../../../core/output-files.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import {
  type Activity,
  type Call,
  clientMachine,
  type FileWrite,
  type Sync,
  type Transfer,
  taskOf,
} from '../inspection/journal.ts';
import type { ClientExchanges, Exchange } from './client-exchanges.ts';
import { type ClientOperation, hasValue, mentionAt } from './client-operations.ts';
import type { Traffic } from './traffic.ts';

export type Certainty = 'certain' | 'uncertain';

export interface FollowedOperation {
  readonly operation: ClientOperation;
  readonly exchange: Exchange;
  /** In order of time. */
  readonly calls: ReadonlyMap<Call, Certainty>;
}

/** After the operation has completed, a thread works for it for at most this long without a call. Go reuses goroutines. */
const maxLateGap = 20 * nanosPerMs;

/** What the operation causes after its completion, such as a late sync, is followed up to `until`. */
export function followOperation(
  operation: ClientOperation,
  until: number,
  traffic: Traffic,
  exchanges: ClientExchanges,
): FollowedOperation {
  const end = operation.isRead ? operation.to : Math.max(operation.to, until);
  const exchange = exchanges.of(operation);
  const rivals = exchanges.rivalsOf(operation, end).filter(({ key }) => key === operation.key);
  const follower = new Follower(operation, exchange, rivals, traffic);
  const activity = traffic.between(operation.from, end);
  for (const event of activity) follower.offer(event);
  const calls = follower.calls;
  if (operation.isRead || [...calls.keys()].some(isDataWrite)) return { operation, exchange, calls };
  // With a binary format and another thread for the disk, only the timing is left.
  const guesser = new Follower(operation, exchange, rivals, traffic, servingPeriod(calls));
  for (const event of activity) guesser.offer(event);
  return { operation, exchange, calls: guesser.calls };
}

/** A node's log and the files that it writes for Faultline are output, not data. */
export function isOutput({ path }: FileWrite): boolean {
  return /\/nodes\/[^/]+\/[^/]+\.(?:txt|log)$/.test(path) || isOutputFile(path);
}

export function isDataWrite(event: Activity): event is FileWrite {
  return event.kind === 'write' && !isOutput(event);
}

export function isReply(call: Call): call is Transfer {
  return call.kind === 'send' && call.peer === clientMachine;
}

interface Period {
  readonly from: number;
  readonly to: number;
}

function servingPeriod(calls: ReadonlyMap<Call, Certainty>): Period | undefined {
  const all = [...calls.keys()];
  const [request, reply] = [all.find(({ kind }) => kind === 'receive'), all.findLast(isReply)];
  return request && reply && { from: request.time, to: reply.time };
}

class Follower {
  readonly calls = new Map<Call, Certainty>();
  readonly #operation: ClientOperation;
  readonly #rivals: readonly ClientOperation[];
  readonly #traffic: Traffic;
  /** Writes in this period are assumed to be the operation's. */
  readonly #guessed: Period | undefined;
  /** The requests and replies. */
  readonly #known: ReadonlySet<Call>;
  readonly #certainty: Certainty;
  /** The tasks that work for the operation, with their last call. */
  readonly #tasks = new Map<string, Call>();
  /** By connection and side, the messages whose response is yet to be sent. */
  readonly #unanswered = new Map<string, Call>();
  readonly #unsynced = new Set<FileWrite>();
  /** The files and links that it has reached. */
  readonly #reached = new Set<string>();
  readonly #endedNodes = new Set<string>();

  constructor(
    operation: ClientOperation,
    exchange: Exchange,
    rivals: readonly ClientOperation[],
    traffic: Traffic,
    guessed?: Period,
  ) {
    this.#operation = operation;
    this.#rivals = rivals;
    this.#traffic = traffic;
    this.#guessed = guessed;
    const replies = exchange.replies.flatMap((reply) =>
      traffic.sendsOf(reply).slice(exchange.isShared ? -1 : 0),
    );
    this.#known = new Set([...exchange.requests, ...replies]);
    this.#certainty = exchange.isShared ? 'uncertain' : 'certain';
  }

  offer(event: Activity): void {
    const isLate = event.time > this.#operation.to;
    if (event.kind === 'power' || event.kind === 'end') {
      if (event.kind === 'power' || event.signal !== 0) this.#endedNodes.add(event.node);
      return;
    }
    if (isLate && this.#endedNodes.has(event.node)) return;
    const certainty = this.#known.has(event) ? this.#certainty : this.#attribute(event);
    if (certainty === undefined) {
      // Reading another request, or waiting for other work, ends the work for this one.
      if (event.kind === 'receive' || hasWaited(event)) this.#tasks.delete(taskOf(event));
      return;
    }
    this.calls.set(event, certainty);
    // A thread that writes or sends for many operations is not this one's from now on.
    if (event.kind === 'receive' || event.kind === 'sync' || this.#tasks.has(taskOf(event)))
      this.#tasks.set(taskOf(event), event);
    if (event.kind === 'synced' && !this.#hasRead(event)) this.#tasks.delete(taskOf(event));
    if (event.kind === 'write' && !isOutput(event) && event.result > 0 && !event.isSynchronous)
      this.#unsynced.add(event);
    if (event.kind === 'write' || event.kind === 'send') this.#reached.add(targetOf(event));
    if (event.kind === 'send') this.#unanswered.delete(endOf(event));
    if (event.kind === 'receive' && !this.#isResponse(event)) this.#unanswered.set(endOf(event), event);
  }

  #attribute(call: Call): Certainty | undefined {
    if (call.node === clientMachine) return undefined;
    switch (call.kind) {
      case 'receive':
        return this.#traffic
          .sendsOf(call)
          .map((send) => this.calls.get(send))
          .find(Boolean);
      case 'send':
        return isReply(call)
          ? this.#attributeLostReply(call)
          : (this.#attributePayload(call) ?? this.#attributeResponse(call));
      case 'write':
        return isOutput(call) ? this.#byTask(call) : (this.#attributePayload(call) ?? this.#guess(call));
      case 'sync':
        return this.#attributeSync(call);
      case 'synced': {
        const last = this.#tasks.get(taskOf(call));
        return last?.kind === 'sync' ? this.calls.get(last) : undefined;
      }
      case 'crash':
        return this.#byTask(call);
    }
  }

  #byTask(call: Call): Certainty | undefined {
    const last = this.#tasks.get(taskOf(call));
    const isStale =
      last === undefined || (call.time > this.#operation.to && call.time - last.time > maxLateGap);
    return isStale || hasWaited(call) ? undefined : this.calls.get(last);
  }

  #attributePayload(call: Transfer | FileWrite): Certainty | undefined {
    const operation = this.#operation;
    const isMentioned = mentionAt(operation, call.bytes) >= 0;
    const byTask = this.#byTask(call);
    if (!isMentioned && byTask === undefined) return undefined;
    const rivals = this.#rivals.filter(
      (rival) => rival.from < call.time && mentionAt(rival, call.bytes) >= 0,
    );
    // A read's key is also in the messages of writes.
    if ((!isMentioned || !hasValue(operation)) && rivals.some(hasValue)) return undefined;
    if (byTask !== undefined) return byTask;
    // Only the key links a read to these bytes, and it is in the record of every other operation on that key.
    if (operation.isRead && call.kind === 'write') return 'uncertain';
    const isLate = call.time > operation.to;
    if (isLate && this.#reached.has(targetOf(call)) && !this.#mayRetry(call)) return undefined;
    // Later, only the bytes link the call to the operation, and another operation on its key may have the same number in them.
    if (isLate && rivals.some((rival) => call.time <= rival.to)) return 'uncertain';
    const isAmbiguous = rivals.some((rival) => hasValue(rival) === hasValue(operation));
    return isAmbiguous && !this.#tasks.has(taskOf(call)) ? 'uncertain' : 'certain';
  }

  /** A node that still owes its reply may send the request again after the client has given up. */
  #mayRetry(call: Transfer | FileWrite): boolean {
    if (call.kind !== 'send' || this.#operation.outcome !== 'info') return false;
    const calls = [...this.calls.keys()];
    return calls.find(({ kind }) => kind === 'receive')?.node === call.node && !calls.some(isReply);
  }

  /** The next message in the other direction. If another task sends it, it may answer an earlier request. */
  #attributeResponse(send: Transfer): Certainty | undefined {
    const request = this.#unanswered.get(endOf(send));
    if (request === undefined) return undefined;
    return taskOf(request) === taskOf(send) ? this.calls.get(request) : 'uncertain';
  }

  /** A reply that the client did not read before it gave up. */
  #attributeLostReply(send: Transfer): Certainty | undefined {
    return this.#operation.outcome === 'info' ? this.#attributeResponse(send) : undefined;
  }

  #guess({ time }: FileWrite): Certainty | undefined {
    return this.#guessed && time >= this.#guessed.from && time <= this.#guessed.to ? 'uncertain' : undefined;
  }

  #attributeSync(sync: Sync): Certainty | undefined {
    const covered = [...this.#unsynced].filter((write) => covers(sync, write));
    for (const write of covered) this.#unsynced.delete(write);
    if (covered.length === 0) return this.#byTask(sync);
    return covered.some((write) => this.calls.get(write) === 'certain') ? 'certain' : 'uncertain';
  }

  #isResponse(receive: Transfer): boolean {
    return [...this.calls.keys()].some((call) => call.kind === 'send' && endOf(call) === endOf(receive));
  }

  #hasRead(call: Call): boolean {
    return [...this.calls.keys()].some((each) => each.kind === 'receive' && taskOf(each) === taskOf(call));
  }
}

export function covers(sync: Sync, write: FileWrite): boolean {
  return sync.node === write.node && (sync.path === undefined || sync.path === write.path);
}

/** A goroutine does not wait with its thread. */
function hasWaited(call: Call): boolean {
  return call.hasWaited !== undefined && call.stack === undefined;
}

function endOf({ connection, side }: Transfer): string {
  return `${connection} ${side}`;
}

function targetOf(call: Transfer | FileWrite): string {
  return `${call.node} ${call.kind === 'write' ? call.path : call.peer}`;
}

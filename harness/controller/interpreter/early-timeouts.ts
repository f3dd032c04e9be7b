// Keeps reads and writes going on each side of a fault that cuts off or pauses a minority. Clients that follow the leader, and
// nodes that forward to it, would otherwise all wait for the old leader, and its successor would get no write before the heal.

import { parseFaultRecord } from '../../../checkers/faults/fault-record.ts';
import type { Op, Process } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Cancel, Timers } from '../../core/time/run-time.ts';
import { cutOffBy } from '../../nemesis/await-write.ts';

/** Shorter than most elections. It doubles with each early timeout, so that a store which is only slow gets its calls through. */
const firstWaitMs = 250;
/** Other calls, such as a poll or a dequeue, may wait on purpose. */
const promptReads = ['read', 'get'];

export interface EarlyTimeoutOptions {
  readonly nodes: readonly NodeName[];
  /** The workload's functions that change the store. */
  readonly writes: readonly string[];
  readonly timers: Pick<Timers, 'after'>;
}

export interface OpenCall {
  readonly thread: number;
  readonly invocation: Op;
  /** Ends the call as a timeout, unless its client is still connecting. */
  readonly giveUp: () => void;
}

/** The reads or the writes of the clients on one side. */
interface Lane {
  waitMs: number;
  newest?: { readonly call: OpenCall; readonly cancel: Cancel } | undefined;
}

export class EarlyTimeouts {
  readonly #options: EarlyTimeoutOptions;
  /** Oldest first. */
  readonly #open = new Map<Process, OpenCall>();
  readonly #paused = new Set<NodeName>();
  #cutOff: readonly NodeName[] = [];
  /** The nodes that are cut off or paused. Empty unless they are a minority. */
  #absent: readonly NodeName[] = [];
  readonly #lanes = new Map<string, Lane>();
  readonly #freedThreads = new Set<number>();

  constructor(options: EarlyTimeoutOptions) {
    this.#options = options;
  }

  /** Must receive every call of a client. */
  watch(call: OpenCall): void {
    if (this.#kindOf(call) === undefined) return;
    this.#open.set(call.invocation.process, call);
    this.#startWait(call);
  }

  /** Must receive every event of the history. */
  observe(op: Op): void {
    if (op.type === 'invoke') return;
    if (op.process === 'nemesis') return this.#observeFault(op);
    const call = this.#open.get(op.process);
    this.#open.delete(op.process);
    for (const lane of this.#lanes.values()) if (lane.newest?.call === call) endWait(lane);
  }

  /** Whether the thread would still be stuck in the current fault, but for an early timeout. */
  hasFreed(thread: number): boolean {
    return this.#freedThreads.has(thread);
  }

  /** Whether the thread's client should leave this node out of its retries, since it would only get stuck again. */
  avoids(thread: number, node: NodeName): boolean {
    return this.hasFreed(thread) && this.#absent.includes(node);
  }

  #observeFault(op: Op): void {
    const { status, evidence = {} } = parseFaultRecord(op.value) ?? {};
    if (op.f === 'stop-partition') this.#cutOff = [];
    if (op.f === 'start-partition' && status === 'applied') this.#cutOff = cutOffBy(op, this.#options.nodes);
    for (const [node, { was, now = was }] of Object.entries(evidence.nodes ?? {})) {
      if (now === 'paused') this.#paused.add(node);
      else if (now !== undefined) this.#paused.delete(node);
    }
    const { nodes } = this.#options;
    const absent = nodes.filter((node) => this.#cutOff.includes(node) || this.#paused.has(node));
    const minority = 2 * absent.length < nodes.length ? absent : [];
    if (minority.join() !== this.#absent.join()) this.#changeSides(minority);
  }

  #changeSides(absent: readonly NodeName[]): void {
    for (const lane of this.#lanes.values()) endWait(lane);
    this.#lanes.clear();
    this.#freedThreads.clear();
    this.#absent = absent;
    for (const call of this.#open.values()) this.#startWait(call);
  }

  /** Only the newest call of a lane can time out early: if another has begun since, the lane is not stuck. */
  #startWait(call: OpenCall): void {
    if (this.#absent.length === 0 || call === this.#oldestMinorityWrite()) return;
    const lane = this.#laneOf(call);
    endWait(lane);
    const cancel = this.#options.timers.after(lane.waitMs, () => {
      lane.waitMs *= 2;
      this.#freedThreads.add(call.thread);
      call.giveUp();
      if (this.#open.has(call.invocation.process)) this.#startWait(call);
    });
    lane.newest = { call, cancel };
  }

  /** It keeps its whole timeout: a leader that is cut off may give up on its followers after seconds, and acknowledge it. */
  #oldestMinorityWrite(): OpenCall | undefined {
    for (const call of this.#open.values())
      if (this.#sideOf(call) === 'minority' && this.#kindOf(call) === 'write') return call;
    return undefined;
  }

  #sideOf({ invocation: { node = '' } }: OpenCall): 'minority' | 'majority' {
    return this.#absent.includes(node) ? 'minority' : 'majority';
  }

  #laneOf(call: OpenCall): Lane {
    const name = `${this.#sideOf(call)} ${this.#kindOf(call)}`;
    return this.#lanes.getOrInsert(name, { waitMs: firstWaitMs });
  }

  #kindOf({ invocation }: OpenCall): 'read' | 'write' | undefined {
    if (isRead(invocation, promptReads)) return 'read';
    return invocation.f === 'delete' || this.#options.writes.includes(invocation.f) ? 'write' : undefined;
  }
}

function endWait(lane: Lane): void {
  lane.newest?.cancel();
  lane.newest = undefined;
}

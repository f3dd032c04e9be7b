// Decides when a client that waits for an answer is replaced: during a storm, and while a minority is cut off or paused. Clients that
// follow the leader, and nodes that forward to it, would otherwise all wait for the old leader, and its successor would get no write.

import { parseFaultRecord } from '../../../checkers/faults/fault-record.ts';
import type { Op, Process } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Cancel, Timers } from '../../core/time/run-time.ts';
import { isLargeKey } from '../../facts/large-values/large-keys.ts';
import { parseConditions, startStorm, stopStorm } from '../../facts/storm-conditions.ts';
import { cutOffBy } from '../../nemesis/await-write.ts';

/** Shorter than most elections. It doubles each time, since a long fault would otherwise leave many unknown outcomes to check. */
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
  /** Hands the thread to a new client, and leaves the call open. Returns false instead if its client is still starting. */
  readonly replaceClient: () => boolean;
}

export class EarlyTimeouts {
  readonly #options: EarlyTimeoutOptions;
  readonly #open = new Map<Process, OpenCall>();
  readonly #waits = new Map<Process, Cancel>();
  readonly #paused = new Set<NodeName>();
  #cutOff: readonly NodeName[] = [];
  /** The nodes that are cut off or paused. Empty unless they are a minority, and during a storm. */
  #absent: readonly NodeName[] = [];
  /** Present during a storm, and until its last strike is healed. */
  #electionMs: number | undefined;
  #isStormOver = false;
  /** By thread, how many of its clients have been replaced since the absent nodes changed. */
  readonly #replacements = new Map<number, number>();

  constructor(options: EarlyTimeoutOptions) {
    this.#options = options;
  }

  /** Must receive every call of a client. */
  watch(call: OpenCall): void {
    const { f, key, process } = call.invocation;
    if (!isRead(call.invocation, promptReads) && f !== 'delete' && !this.#options.writes.includes(f)) return;
    // The search for the largest size would take a slow write for a refused one.
    if (isLargeKey(key)) return;
    this.#open.set(process, call);
    this.#startWait(call);
  }

  /** Must receive every event of the history. */
  observe(op: Op): void {
    if (op.process === 'nemesis') return this.#observeFault(op);
    this.#waits.get(op.process)?.();
    this.#waits.delete(op.process);
    this.#open.delete(op.process);
  }

  /** Whether the thread's client should leave this node out of its retries, since it would only get stuck again. */
  avoids(thread: number, node: NodeName): boolean {
    return this.#replacements.has(thread) && this.#absent.includes(node);
  }

  #observeFault(op: Op): void {
    if (op.type === 'invoke') {
      if (op.f === startStorm || this.#isStormOver) this.#electionMs = parseConditions(op.value)?.electionMs;
      this.#isStormOver = op.f === stopStorm;
      return;
    }
    const { nodes } = this.#options;
    const { status, evidence = {} } = parseFaultRecord(op.value) ?? {};
    if (op.f === 'stop-partition') this.#cutOff = [];
    if (op.f === 'start-partition' && status === 'applied') this.#cutOff = cutOffBy(op, nodes);
    for (const [node, { was, now = was }] of Object.entries(evidence.nodes ?? {})) {
      if (now === 'paused') this.#paused.add(node);
      else if (now !== undefined) this.#paused.delete(node);
    }
    const absent = nodes.filter((node) => this.#cutOff.includes(node) || this.#paused.has(node));
    const minority = 2 * absent.length < nodes.length && this.#electionMs === undefined ? absent : [];
    if (minority.join() !== this.#absent.join()) this.#replacements.clear();
    this.#absent = minority;
    for (const [process, call] of this.#open) if (!this.#waits.has(process)) this.#startWait(call);
  }

  /** A wait outlasts its fault, since a heal does not bring back a request that was dropped. */
  #startWait(call: OpenCall): void {
    if (this.#electionMs === undefined && this.#absent.length === 0) return;
    const replaced = (): number => this.#replacements.get(call.thread) ?? 0;
    const cancel = this.#options.timers.after(this.#electionMs ?? firstWaitMs * 2 ** replaced(), () => {
      if (call.replaceClient()) this.#replacements.set(call.thread, replaced() + 1);
      else this.#startWait(call);
    });
    this.#waits.set(call.invocation.process, cancel);
  }
}

// Live counts for a run in progress, from its operations as they are recorded.

import { evidenceIn, parseFaultRecord } from '../../checkers/faults/fault-record.ts';
import { affectedTargets } from '../../checkers/faults/fault-spans.ts';
import { awaitLeaderCall, awaitRecoveryCall } from '../../checkers/faults/liveness.ts';
import { triggerText } from '../../checkers/faults/trigger.ts';
import type { Op } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import { burstCall } from '../facts/storm-conditions.ts';
import type { FaultBand } from '../nemesis/nemesis.ts';

const shownSeconds = 120;
const shownCalls = 8;

export interface NemesisEvent {
  readonly text: string;
  /** As in the report: a fault begins when it strikes, and ends when its heal has completed. */
  readonly seconds: number;
  /** It changed nothing. */
  readonly isRoutine: boolean;
}

export class OperationCounts {
  operations = 0;
  readonly ended = { ok: 0, fail: 0, info: 0 };
  /** The run's own time at its latest operation. */
  seconds = 0;
  /** An injection has yet to complete. Its event may then get a time before `seconds`. */
  isInjecting = false;
  /** The latest calls of the nemesis with their times, newest first. */
  readonly calls: string[] = [];
  readonly #bands: readonly FaultBand[];
  readonly #endedIn = new Map<number, number>();
  readonly #active = new Map<string, string>();
  /** By fault, the nodes that it affects, if it acts on single nodes. */
  readonly #nodes = new Map<string, readonly string[]>();
  /** The nodes that the current call names. Without them, a heal is for all. */
  #healsOnly: readonly Json[] | undefined;
  #invokedAt = 0;
  readonly #lastSuccessAt = new Map<string | undefined, number>();

  constructor(bands: readonly FaultBand[]) {
    this.#bands = bands;
  }

  /** Returns what a completed call of the nemesis did; undefined for other operations. */
  add(op: Op): NemesisEvent | undefined {
    this.seconds = Math.max(this.seconds, op.time / 1e9);
    if (op.process === 'nemesis') return this.#addNemesis(op);
    if (op.type === 'invoke') {
      this.operations++;
      return undefined;
    }
    this.ended[op.type]++;
    if (op.type === 'ok') this.#lastSuccessAt.set(op.node, op.time);
    const second = Math.floor(op.time / 1e9);
    this.#endedIn.set(second, (this.#endedIn.get(second) ?? 0) + 1);
    this.#endedIn.delete(second - shownSeconds - 1);
    return undefined;
  }

  #addNemesis({ f, type, value, time }: Op): NemesisEvent | undefined {
    const isInjection = this.#bands.some(({ from }) => from.includes(f));
    this.isInjecting = isInjection && type === 'invoke';
    if (type === 'invoke') {
      this.#healsOnly = Array.isArray(value) ? (value as readonly Json[]) : undefined;
      this.#invokedAt = time;
    }
    // Only the invocation has the name of the phase.
    if ((f === 'phase') !== (type === 'invoke')) return undefined;
    const { status, subject } =
      f === 'phase'
        ? { status: 'applied', subject: typeof value === 'string' ? value : '' }
        : outcomeOf(value);
    const { awaitsCalm, nodes = {}, waitedMs, trigger } = evidenceIn(value);
    const observed = Object.entries(nodes);
    const healed: string[] = [];
    for (const { name, from, to } of this.#bands) {
      const before = this.#nodes.get(name) ?? [];
      if (from.includes(f) && status === 'applied') {
        const hit = observed.flatMap(([node, seen]) => (seen.status === 'applied' ? node : []));
        this.#setActive(name, [...new Set([...before, ...hit])], subject);
      }
      if (!to.includes(f) || status === 'failed' || awaitsCalm === true || !this.#active.has(name)) continue;
      const left =
        this.#healsOnly === undefined ? [] : before.filter((node) => !this.#healsOnly?.includes(node));
      const ended = before.filter((node) => !left.includes(node));
      if (left.length === 0) healed.push(this.#active.get(name) ?? name);
      else if (ended.length > 0) healed.push([name, ...ended].join(' '));
      this.#setActive(name, left);
    }
    if (healed.length > 0) return this.#logged(time, `healed ${healed.join(', ')}`, false);
    // Another lap follows.
    if (f === awaitRecoveryCall && status === 'skipped') return undefined;
    if (f === awaitRecoveryCall)
      return this.#logged(
        time,
        `${status === 'applied' ? 'recovered' : 'did not recover'} ${subject}`.trim(),
        status !== 'failed',
      );
    const text = [
      f.replace(/^start-/, ''),
      status === 'applied' ? '' : status,
      subject,
      trigger ? triggerText(trigger) : '',
    ];
    // A kill may wait for its moment, and has not struck while its nodes still answer.
    const struckAt = Math.max(
      this.#invokedAt + (typeof waitedMs === 'number' ? waitedMs * 1e6 : 0),
      ...observed.flatMap(([, seen]) => (seen.struckAtEnd ? time : [])),
      ...observed.flatMap(
        ([node, seen]) => (Object(seen).now === 'dead' && this.#lastSuccessAt.get(node)) || [],
      ),
    );
    return this.#logged(
      isInjection ? struckAt : time,
      text.filter((word) => word !== '').join(' '),
      status === 'skipped' || f === burstCall || (f === awaitLeaderCall && status === 'applied'),
    );
  }

  /** Without nodes and a subject, the fault has ended. */
  #setActive(name: string, nodes: readonly string[], subject?: string): void {
    this.#nodes.set(name, nodes);
    if (nodes.length === 0 && subject === undefined) this.#active.delete(name);
    else this.#active.set(name, `${name} ${nodes.length > 0 ? nodes.join(' ') : subject}`.trim());
  }

  #logged(time: number, text: string, isRoutine: boolean): NemesisEvent {
    this.calls.unshift(`${(time / 1e9).toFixed(1)} s  ${text}`);
    this.calls.length = Math.min(this.calls.length, shownCalls);
    return { text, seconds: time / 1e9, isRoutine };
  }

  get rates(): readonly number[] {
    const last = Math.floor(this.seconds);
    const first = Math.max(0, last - shownSeconds + 1);
    return Array.from({ length: last - first + 1 }, (_, i) => this.#endedIn.get(first + i) ?? 0);
  }

  /** By the name of each active fault: that name with its targets, such as `kill n1 n2`. */
  get faults(): ReadonlyMap<string, string> {
    return this.#active;
  }
}

/** The status of a fault, and in a few words what it hit or why not. */
function outcomeOf(value: Json | undefined): { readonly status: string; readonly subject: string } {
  const record = parseFaultRecord(value);
  const { status = '', reason, evidence } = record ?? {};
  const { unused, shape, minority, note } = evidence ?? {};
  if (reason !== undefined) return { status, subject: `(${reason})` };
  if (unused !== undefined)
    return { status, subject: `with no effect (${typeof unused === 'string' ? unused : 'unused'})` };
  // The shape does not say where a partition is.
  if ((minority ?? shape) !== undefined && typeof note === 'string') return { status, subject: `(${note})` };
  const targets = record && (status === 'applied' ? affectedTargets(record) : record.evidence.targets);
  const words = [shape, ...(targets ?? [])];
  return { status, subject: words.filter((word) => typeof word === 'string').join(' ') };
}

// Turns the events of a run into steps. A step waits only for what a correct store must do: elect a leader, and acknowledge a call,
// while a majority serves. A trigger has a timeout, and every other pause is a sleep.

import type { Trigger } from '../../../../checkers/faults/trigger.ts';
import type { Json } from '../../../../checkers/json.ts';
import { maxTriggerWaitMs } from '../../../scenario/listed-steps.ts';
import { verbOf } from '../../../scenario/verb-names.ts';
import { afterEvent, type Cluster, drops, servingMajority } from './active-faults.ts';
import { NodeNames } from './node-names.ts';
import type { CallEvent, ElectionEvent, FaultEvent, Grudge, RunEvent, TriggerEvent } from './run-events.ts';
import type { Argument, Step } from './step.ts';

export interface Pace {
  /** The longest sleep while a majority serves, in which a step could wait for an event instead. */
  readonly maxIdleMs: number;
}

/** Longer than most election timeouts. */
const maxSleepMs = 5_000;
const minSleepMs = 5;

/** `events` are in order of time. */
export function stepsOfEvents(events: readonly RunEvent[], cluster: Cluster, pace: Pace): readonly Step[] {
  const first = events.findIndex(({ kind }) => kind !== 'election');
  // Of the elections before the first step, only the last one matters.
  const relevant = events.slice(Math.max(0, first - 1));
  const hasLeaders = events.some(({ kind }) => kind === 'election');
  const writer = new StepWriter(cluster, hasLeaders, pace, events[first]?.atMs ?? 0);
  for (const [index, event] of relevant.entries()) {
    if (event.kind === 'election') writer.addElection(event);
    else if (event.kind === 'trigger') writer.addTrigger(event);
    else if (event.kind !== 'call') writer.addFault(event);
    else writer.addCall(event, relevant.slice(index + 1).find(({ kind }) => kind !== 'election')?.atMs);
  }
  return writer.steps;
}

class StepWriter {
  readonly steps: Step[] = [];
  readonly #cluster: Cluster;
  readonly #pace: Pace;
  readonly #names: NodeNames;
  #active: readonly FaultEvent[] = [];
  /** Undefined once a fault has taken it from the majority. */
  #leader: string | undefined;
  /** The time in the run that the steps have reached. */
  #nowMs: number;

  constructor(cluster: Cluster, hasLeaders: boolean, pace: Pace, startMs: number) {
    this.#cluster = cluster;
    this.#pace = pace;
    this.#names = new NodeNames(cluster.nodes, hasLeaders, (step) => this.steps.push(step));
    this.#nowMs = startMs;
  }

  addElection({ atMs, node }: ElectionEvent): void {
    const majority = this.#majority();
    if (!majority.includes(node)) return;
    // If the old leader is still there, the wait ends at once, and takes the place of no sleep.
    if (this.#leader !== undefined) this.#sleepUntil(atMs);
    this.#nowMs = Math.max(this.#nowMs, atMs);
    this.#leader = node;
    this.#names.elect(node, majority);
  }

  /** A sleep before it could miss the event. */
  addTrigger({ atMs, trigger: { when, node, event, to } }: TriggerEvent): void {
    const options = { timeoutMs: maxTriggerWaitMs, ...(to !== undefined && { to: this.#names.nameOf(to) }) };
    this.#addVerb(when, [{ node: this.#names.nameOf(node) }, { json: event }, { wait: options }]);
    this.#nowMs = atMs;
  }

  #addHold({ node, event, to }: Trigger): void {
    const receivers = to === undefined ? { except: [] } : { node: this.#names.nameOf(to) };
    this.#addVerb('hold', [
      { node: this.#names.nameOf(node) },
      receivers,
      { json: event },
      { wait: { timeoutMs: maxTriggerWaitMs } },
    ]);
  }

  addFault(event: FaultEvent): void {
    if (event.held === undefined) this.#sleepUntil(event.atMs);
    else this.#nowMs = event.atMs;
    if (event.held !== undefined) this.#addHold(event.held);
    else if (event.grudge !== undefined) this.#addPartition(event.grudge);
    else if (event.fault === 'partition' && event.kind === 'heal') this.#addVerb('heal', []);
    else this.#addVerb(verbOf(event.f), this.#faultArguments(event));
    this.#active = afterEvent(this.#active, event);
    if (!this.#majority().includes(this.#leader ?? '')) this.#leader = undefined;
  }

  /** `nextMs` is when the next call or fault begins. */
  addCall({ atMs, endMs, node, call, isSetup }: CallEvent, nextMs = Infinity): void {
    this.#sleepUntil(atMs);
    const majority = this.#majority();
    const isRetried = isSetup && majority.includes(node);
    const overlaps = !isSetup && nextMs < endMs;
    const args = [
      isRetried ? this.#names.members(majority) : { node: this.#names.nameOf(node) },
      { isKey: true } as const,
      ...valueArguments(call.value),
    ];
    this.steps.push({ kind: 'verb', verb: verbOf(call.f), args, ...(overlaps && { overlaps }) });
    if (!overlaps) this.#nowMs = Math.max(this.#nowMs, Math.min(endMs, nextMs));
  }

  #faultArguments({ nodes, word, options = {} }: FaultEvent): readonly Argument[] {
    if (nodes.length === 0) return valueArguments(word);
    return [this.#names.targets(nodes), ...(Object.keys(options).length > 0 ? [{ json: options }] : [])];
  }

  #addPartition(grudge: Grudge): void {
    const side = cutOffSide(grudge, this.#cluster.nodes);
    if (side !== undefined) return this.#addVerb('cut', [this.#names.targets(side)]);
    const rows = Object.entries(grudge).filter(([, senders]) => senders.length > 0);
    const named = rows.map(
      ([node, senders]) => [this.#names.nameOf(node), this.#names.allOf(senders)] as const,
    );
    this.#addVerb('startPartition', [{ grudge: named }]);
  }

  #addVerb(verb: string, args: readonly Argument[]): void {
    this.steps.push({ kind: 'verb', verb, args });
  }

  #sleepUntil(atMs: number): void {
    const last = this.steps.findLast(({ kind }) => kind === 'verb' || kind === 'sleep');
    const isIdle = this.#majority().length > 0 && !(last?.kind === 'verb' && last.overlaps);
    const ms = Math.min(atMs - this.#nowMs, isIdle ? this.#pace.maxIdleMs : maxSleepMs);
    if (ms >= minSleepMs) this.steps.push({ kind: 'sleep', ms: Number(ms.toPrecision(2)) });
    this.#nowMs = Math.max(this.#nowMs, atMs);
  }

  #majority(): readonly string[] {
    return servingMajority(this.#cluster, this.#active);
  }
}

/** The smaller side of a partition that cuts all links between two sides, and no others. */
function cutOffSide(grudge: Grudge, nodes: readonly string[]): readonly string[] | undefined {
  const sides = nodes.map((node) => nodes.filter((other) => !drops(grudge, node, other)));
  const [side = []] = sides.toSorted((a, b) => a.length - b.length);
  const isExact = nodes.every((to) =>
    nodes.every((from) => drops(grudge, to, from) === (side.includes(to) !== side.includes(from))),
  );
  return isExact ? side : undefined;
}

function valueArguments(json: Json | undefined): readonly Argument[] {
  return json === undefined || json === null ? [] : [{ json }];
}

// The verbs that inject and heal faults. They take turns, since the nemesis makes one call at a time, and a cut builds on the last.

import { cutOffNodes, hears, lostPeers } from '../../checkers/faults/connectivity.ts';
import { type Evidence, type FaultRecord, parseFaultRecord } from '../../checkers/faults/fault-record.ts';
import { affectedTargets, beginningOf } from '../../checkers/faults/fault-spans.ts';
import type { Trigger } from '../../checkers/faults/trigger.ts';
import type { Json } from '../../checkers/json.ts';
import { defined } from '../core/defined.ts';
import type { NodeName } from '../core/environment.ts';
import { nodeNames } from '../nemesis/fault-context.ts';
import { runsInBackground } from '../nemesis/registry.ts';
import { faultValue } from './fault-value.ts';
import { ImpossibleStep, parseNodes } from './impossible-step.ts';
import type { Stage } from './script.ts';
import type { FaultCallName } from './verb-names.ts';

type Partition = Pick<Evidence, 'grudge' | 'minority'>;
type NamedCall = readonly [name: FaultCallName, value: Json | undefined];
type IsCut = (receiver: NodeName, sender: NodeName) => boolean;

const requestPollMs = 5;

const startPartition: FaultCallName = { fault: 'partition', f: 'start-partition', isHeal: false };
const stopPartition: FaultCallName = { fault: 'partition', f: 'stop-partition', isHeal: true };

/** Each method rejects with ImpossibleStep or UsageError. `place` is the line that has asked. */
export class FaultVerbs {
  readonly #stage: Stage;
  readonly #nodes: readonly NodeName[];
  #partition: Partition = {};
  #trigger: Trigger | undefined;
  #last: Promise<unknown> = Promise.resolve();
  #lastRequest: Promise<unknown> = Promise.resolve();

  constructor(stage: Stage) {
    this.#stage = stage;
    this.#nodes = nodeNames(stage.context.environment);
  }

  /** The nodes that cannot reach a majority. */
  cutOff(): readonly NodeName[] {
    return cutOffNodes(this.#partition, this.#nodes);
  }

  /** The next fault is recorded with this trigger, if it is made at once. */
  noteTrigger(trigger: Trigger): void {
    this.#trigger = trigger;
    void this.#stage.sleep(1).finally(() => {
      if (this.#trigger === trigger) this.#trigger = undefined;
    });
  }

  make(name: FaultCallName, value: Json | undefined, place?: string): Promise<FaultRecord> {
    if (!runsInBackground(name.fault, name.f)) return this.#inTurn(place, () => [name, value]);
    const result = this.#lastRequest.then(() => this.#request(name, value, place));
    this.#lastRequest = result.catch(() => {});
    return result;
  }

  /** A request to the store, such as a transfer, lets other faults strike while it runs. */
  async #request(name: FaultCallName, value: Json | undefined, place?: string): Promise<FaultRecord> {
    await this.#inTurn(undefined, () => [{ ...name, f: beginningOf(name.f) }, value]);
    while (this.#stage.context.underway.has(name.f)) await this.#stage.sleep(requestPollMs);
    return this.#inTurn(place, () => [name, value]);
  }

  /** Resolves to the nodes that it hit. */
  async call(
    name: FaultCallName,
    target: unknown,
    options: unknown,
    place?: string,
  ): Promise<readonly NodeName[]> {
    const value = faultValue(name, { target, options }, this.#nodes);
    const outcome = await this.make(name, value, place);
    if (!name.isHeal && Array.isArray(target)) this.#refuseSpared(outcome);
    return name.f === startPartition.f ? this.cutOff() : (affectedTargets(outcome) ?? []);
  }

  async cut(nodes: unknown, from: unknown, place?: string): Promise<void> {
    const near = parseNodes(nodes, this.#nodes);
    const others = this.#nodes.filter((node) => !near.includes(node));
    const isNamed = between(near, from === undefined ? others : parseNodes(from, this.#nodes));
    if (!this.#nodes.some((a) => this.#nodes.some((b) => isNamed(a, b))))
      throw new ImpossibleStep('these nodes have no links to cut');
    await this.#inTurn(place, () => this.#callFor((a, b) => this.#isCut(a, b) || isNamed(a, b)));
  }

  async heal(nodes: unknown, to: unknown, place?: string): Promise<void> {
    const near = nodes === undefined ? this.#nodes : parseNodes(nodes, this.#nodes);
    const far = to === undefined ? undefined : parseNodes(to, this.#nodes);
    await this.#inTurn(place, () => {
      const isNamed = between(near, far ?? [...near, ...this.#peersOf(near)]);
      return this.#callFor((a, b) => this.#isCut(a, b) && !isNamed(a, b));
    });
  }

  /** A node that is isolated itself stays so, unless all are. */
  #peersOf(near: readonly NodeName[]): readonly NodeName[] {
    const others = this.#nodes.filter((node) => !near.includes(node));
    const connected = others.filter(
      (node) => lostPeers(this.#partition, node, this.#nodes).length < this.#nodes.length - 1,
    );
    return connected.length > 0 ? connected : others;
  }

  /** A named node that is dead already needs no fault. */
  #refuseSpared({ evidence }: FaultRecord): void {
    const { nodeStates } = this.#stage.context;
    for (const [node, { status }] of Object.entries(evidence.nodes ?? {}))
      if (status === 'skipped' && nodeStates.state(node) !== 'dead')
        throw new ImpossibleStep(
          `it hit only some of its nodes, and not ${node}: ${nodeStates.impairment(node) ?? 'it was skipped'}`,
        );
  }

  #isCut(receiver: NodeName, sender: NodeName): boolean {
    return !hears(this.#partition, receiver, sender);
  }

  /** An explicit grudge replaces the active one without a gap. */
  #callFor(isCut: IsCut): NamedCall {
    const entries = this.#nodes
      .map((receiver) => [receiver, this.#nodes.filter((sender) => isCut(receiver, sender))] as const)
      .filter(([, senders]) => senders.length > 0);
    return entries.length === 0 ? [stopPartition, undefined] : [startPartition, Object.fromEntries(entries)];
  }

  #inTurn(place: string | undefined, choose: () => NamedCall): Promise<FaultRecord> {
    const result = this.#last.then(() => this.#make(choose(), place));
    this.#last = result.catch(() => {});
    return result;
  }

  async #make([{ f, isHeal }, value]: NamedCall, place?: string): Promise<FaultRecord> {
    const call = { f, isTimed: true, ...defined({ value, trigger: this.#trigger }) } as const;
    this.#trigger = undefined;
    const completion = await this.#stage.make({ on: 'nemesis', call, place });
    const outcome = parseFaultRecord(completion.value) as FaultRecord;
    // The beginning of a request says nothing of its outcome.
    const isDone = outcome.status === 'applied' || outcome.evidence.underway !== undefined;
    if (!isDone && !(isHeal && hadNothingToHeal(outcome)))
      throw new ImpossibleStep(outcome.reason ?? `it was ${outcome.status}`);
    if (f === startPartition.f || f === stopPartition.f) this.#partition = outcome.evidence;
    return outcome;
  }
}

function between(some: readonly NodeName[], others: readonly NodeName[]): IsCut {
  return (a, b) =>
    a !== b && ((some.includes(a) && others.includes(b)) || (some.includes(b) && others.includes(a)));
}

/** A heal that was skipped on named nodes says whether they were healthy. Any other has nothing else to be skipped for. */
function hadNothingToHeal({ status, evidence }: FaultRecord): boolean {
  return status === 'skipped' && (evidence.nodes === undefined || evidence.nothingLeft === true);
}

// The verbs that inject and heal faults. They take turns, since the nemesis makes one call at a time, and a cut builds on the last.

import { cutOffNodes, hears, lostPeers } from '../../checkers/faults/connectivity.ts';
import { type Evidence, type FaultRecord, parseFaultRecord } from '../../checkers/faults/fault-record.ts';
import { affectedTargets } from '../../checkers/faults/fault-spans.ts';
import type { Json } from '../../checkers/json.ts';
import { defined } from '../core/defined.ts';
import type { NodeName } from '../core/environment.ts';
import { nodeNames } from '../nemesis/fault-context.ts';
import { faultValue } from './fault-value.ts';
import { ImpossibleStep, parseNodes } from './impossible-step.ts';
import type { Stage } from './script.ts';
import type { FaultCallName } from './verb-names.ts';

type Partition = Pick<Evidence, 'grudge' | 'minority'>;
type IsCut = (receiver: NodeName, sender: NodeName) => boolean;

const startPartition: FaultCallName = { fault: 'partition', f: 'start-partition', isHeal: false };
const stopPartition: FaultCallName = { fault: 'partition', f: 'stop-partition', isHeal: true };

/** Each method rejects with ImpossibleStep or UsageError. `place` is the line that has asked. */
export class FaultVerbs {
  readonly #stage: Stage;
  readonly #nodes: readonly NodeName[];
  #partition: Partition = {};
  #last: Promise<unknown> = Promise.resolve();

  constructor(stage: Stage) {
    this.#stage = stage;
    this.#nodes = nodeNames(stage.context.environment);
  }

  /** The nodes that cannot reach a majority. */
  cutOff(): readonly NodeName[] {
    return cutOffNodes(this.#partition, this.#nodes);
  }

  /** Resolves to the nodes that it hit. */
  async call(
    name: FaultCallName,
    target: unknown,
    options: unknown,
    place?: string,
  ): Promise<readonly NodeName[]> {
    const value = faultValue(name, { target, options }, this.#nodes);
    const outcome = await this.#inTurn(() => this.#make(name, value, place));
    if (!name.isHeal && Array.isArray(target)) this.#refuseSpared(outcome);
    return name.f === startPartition.f ? this.cutOff() : (affectedTargets(outcome) ?? []);
  }

  async cut(nodes: unknown, from: unknown, place?: string): Promise<void> {
    const near = parseNodes(nodes, this.#nodes);
    const others = this.#nodes.filter((node) => !near.includes(node));
    const isNamed = between(near, from === undefined ? others : parseNodes(from, this.#nodes));
    if (!this.#nodes.some((a) => this.#nodes.some((b) => isNamed(a, b))))
      throw new ImpossibleStep('these nodes have no links to cut');
    await this.#inTurn(() => this.#setLinks((a, b) => this.#isCut(a, b) || isNamed(a, b), place));
  }

  async heal(nodes: unknown, to: unknown, place?: string): Promise<void> {
    const near = nodes === undefined ? this.#nodes : parseNodes(nodes, this.#nodes);
    const far = to === undefined ? undefined : parseNodes(to, this.#nodes);
    await this.#inTurn(() => {
      const isNamed = between(near, far ?? [...near, ...this.#peersOf(near)]);
      return this.#setLinks((a, b) => this.#isCut(a, b) && !isNamed(a, b), place);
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
  #setLinks(isCut: IsCut, place: string | undefined): Promise<FaultRecord> {
    const entries = this.#nodes
      .map((receiver) => [receiver, this.#nodes.filter((sender) => isCut(receiver, sender))] as const)
      .filter(([, senders]) => senders.length > 0);
    return entries.length === 0
      ? this.#make(stopPartition, undefined, place)
      : this.#make(startPartition, Object.fromEntries(entries), place);
  }

  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#last.then(work);
    this.#last = result.catch(() => {});
    return result;
  }

  async #make({ f, isHeal }: FaultCallName, value: Json | undefined, place?: string): Promise<FaultRecord> {
    // A simulated crash would otherwise wait for a moment of its own, while the cluster moves on.
    this.#stage.context.simulator.strikeNow?.();
    const completion = await this.#stage.make({ on: 'nemesis', call: { f, ...defined({ value }) }, place });
    const outcome = parseFaultRecord(completion.value) as FaultRecord;
    if (outcome.status !== 'applied' && !(isHeal && hadNothingToHeal(outcome)))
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

// Makes the calls of a run's storms, and keeps track of what they leave in force.

import { parseFaultRecord } from '../../../checkers/faults/fault-record.ts';
import type { Trigger } from '../../../checkers/faults/trigger.ts';
import type { Call } from '../../../checkers/history/operation.ts';
import { defined } from '../../core/defined.ts';
import type { NodeName } from '../../core/environment.ts';
import type { FaultOutcome, FaultStage } from '../nemesis.ts';
import { callsToReplace, type Damage } from './damage.ts';
import { type StormFault, stormCalls } from './storm-faults.ts';

export class StormCalls {
  damage: Damage = {};
  /** The senders of the messages that are held. */
  readonly holding = new Set<NodeName>();
  /** The faults that the run has yet to inject. */
  unused: readonly StormFault[];
  readonly #stage: FaultStage;

  constructor(stage: FaultStage, faults: readonly StormFault[]) {
    this.#stage = stage;
    this.unused = faults;
  }

  /**
   * The first call has the trigger. Without one, they begin with the next millisecond, as those of a list would, so that such a list
   * repeats the run. Resolves to the outcome of the last.
   */
  async make(calls: readonly Call[], trigger?: Trigger): Promise<FaultOutcome | undefined> {
    const atMs = trigger === undefined ? this.#stage.nowMs() + 1 : 0;
    const steps = calls.map(
      (call, index) =>
        ({ on: 'nemesis', atMs, call: { ...call, ...(index === 0 && defined({ trigger })) } }) as const,
    );
    let last: FaultOutcome | undefined;
    for (const { f, value } of await Promise.all(steps.map((step) => this.#stage.make(step)))) {
      last = parseFaultRecord(value);
      if (last?.status === 'applied') this.unused = this.unused.filter((fault) => stormCalls[fault][0] !== f);
      if (last?.evidence.held !== undefined) this.holding.add(last.evidence.held.node);
    }
    return last;
  }

  /** The calls that put this damage in the place of the current one. The caller must make them. */
  replace(damage: Damage): readonly Call[] {
    // A node cannot be stopped twice.
    if (damage.stopped !== undefined && damage.stopped.node === this.damage.stopped?.node) return [];
    const calls = callsToReplace(this.damage, damage);
    this.damage = damage;
    return calls;
  }

  get isDamaged(): boolean {
    return (this.damage.grudge ?? this.damage.stopped) !== undefined || this.holding.size > 0;
  }

  /** The calls that end all damage. The caller must make them. */
  heal(): readonly Call[] {
    return [...this.replace({}), ...this.release()];
  }

  /** The call that delivers the held messages of these senders, if there are any. The caller must make it. */
  release(senders: readonly NodeName[] = [...this.holding]): readonly Call[] {
    for (const sender of senders) this.holding.delete(sender);
    return senders.length === 0 ? [] : [{ f: stormCalls.hold[1], value: senders }];
  }

  /** Resolves to whether a write was acknowledged in time. */
  async awaitWrite(timeoutMs: number): Promise<boolean> {
    const startedMs = this.#stage.nowMs();
    const endMs = await this.#stage.awaitWrite(timeoutMs);
    return endMs - startedMs < timeoutMs;
  }
}

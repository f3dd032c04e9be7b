// The requests that a storm makes of the store: a transfer, a snapshot, or a change of members. They run in the background, so that
// strikes can cut them off midway.

import { beginningOf } from '../../../checkers/faults/fault-spans.ts';
import type { Call } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import { defined } from '../../core/defined.ts';
import type { Random } from '../../core/random.ts';
import { noneRemoved } from '../../facts/membership-calls.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { type StormFault, stormCalls } from './storm-faults.ts';

/** Resolves to the outcome of the last call. */
type Make = (calls: readonly Call[]) => Promise<FaultOutcome | undefined>;

export class Changes {
  /** The call that has been begun, and whose outcome has not been collected. */
  open: Call | undefined;
  /** A node has been removed, or may have been. */
  isShrunk = false;
  /** The members have changed since the nodes' lists were compared. */
  #isUncompared = false;
  readonly #underway: ReadonlySet<string>;
  readonly #make: Make;

  constructor(underway: ReadonlySet<string>, make: Make) {
    this.#underway = underway;
    this.#make = make;
  }

  /** The call that begins a change. The caller must make it. */
  begin(fault: StormFault, target?: Json): Call {
    const next = { f: stormCalls[fault][0], ...defined({ value: target }) };
    this.open = this.isShrunk ? { f: 'grow' } : next;
    this.isShrunk ||= fault === 'membership';
    return { ...this.open, f: beginningOf(this.open.f) };
  }

  /** Needs a calm cluster. It isolates the leader, and asks it for a change that its successor will overwrite. */
  async shrinkCutOff(random: Random): Promise<void> {
    const outcome = await this.#make([
      { f: 'shrink-cut-off', value: random.pick(['one', 'one', 'one', 'all']) },
    ]);
    this.isShrunk = outcome?.status !== 'skipped';
  }

  async collectIfDone(): Promise<void> {
    if (this.open !== undefined && !this.#underway.has(this.open.f)) await this.#collect(this.open);
  }

  /** Waits for the open call. */
  async collect(): Promise<void> {
    if (this.open !== undefined) await this.#collect(this.open);
  }

  /** Also adds a removed node back. */
  async finish(): Promise<void> {
    await this.collect();
    if (this.isShrunk) await this.#collect({ f: 'grow', value: 'patient' });
  }

  /** Needs a calm cluster. A grow that has nothing to add compares the nodes' lists, and a majority owes no write until they agree. */
  async compareMembers(): Promise<void> {
    if (!this.#isUncompared || this.open !== undefined) return;
    await this.#collect({ f: 'grow' });
    this.#isUncompared = this.isShrunk;
  }

  async #collect(call: Call): Promise<void> {
    this.open = undefined;
    const outcome = await this.#make([call]);
    this.#isUncompared ||= call.f === 'grow';
    if (call.f === 'grow') this.isShrunk = outcome?.status !== 'applied' && outcome?.reason !== noneRemoved;
    const [, heal] = [stormCalls.transfer, stormCalls.snapshot].find(([f]) => f === call.f) ?? [];
    if (heal !== undefined) await this.#make([{ f: heal }]);
  }
}

// The `membership` fault, which removes nodes from the cluster and adds them back: its calls and their time limits.

import type { Call } from '../../../checkers/history/operation.ts';
import type { Random } from '../../core/random.ts';
import type { Administration, Membership } from '../../core/system.ts';
import { roleTraitsOf } from '../../core/system-roles.ts';
import { elapsedMs, withTimeout } from '../../core/time/clock.ts';
import { commandTraits } from '../../facts/fault-traits.ts';
import { membershipCalls } from '../../facts/membership-calls.ts';
import { awaitElection, maxElectionWaitMs } from '../administration/await-election.ts';
import { type AdminCommands, commandFault } from '../administration/command-fault.ts';
import type { FaultContext, FaultType } from '../fault-context.ts';
import type { Injection } from '../fault-schedule.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { failed, skipped } from '../outcomes.ts';
import { agreementTimeoutMs, MemberComparison } from './compare-members.ts';
import { LeaderCutOff } from './cut-off-leader.ts';
import { grow } from './grow.ts';
import { awaitsCalm, electionMs, minVoters, Roster } from './roster.ts';
import { minVotersForOverlap, shrink, shrinkCutOff, shrinkTwice } from './shrink.ts';

const TIMEOUT_MS = 60_000;
const SHRINK_TIMEOUT_MS = 15_000;
/** Includes the time that a joining node needs to catch up. */
const GROW_TIMEOUT_MS = 45_000;
const LAST_ERROR_MS = 500;
/** A change that has timed out may still be killing or wiping a node. */
const LAST_STEP_MS = 10_000;
/** After the other cut-offs, faults that are due strike at once, while the old leader may still be elected again. */
const comparedCutOffShare = 3 / 4;

const overlapping: readonly Injection[] = [
  { call: { f: 'shrink-twice', value: 'primaries' }, weight: 2 },
  { call: { f: 'shrink-twice', value: 'one' }, weight: 2 },
];

const whileCutOff: readonly Injection[] = [
  { call: { f: 'shrink-cut-off', value: 'all' }, weight: 1 },
  { call: { f: 'shrink-cut-off', value: 'one' }, weight: 1 },
];

/**
 * Calls: `{f: 'shrink', value: 'one' | 'primaries' | [node]}`; `shrink-twice`, which removes two nodes at the same time;
 * `{f: 'shrink-cut-off', value: 'one' | 'all' | [nodes]}`, which asks an isolated leader to remove other nodes; and
 * `{f: 'grow', value?: 'patient'}`, which restores the full size. With `patient` it waits for a leader.
 */
export const membership: FaultType = commandFault(
  {
    name: 'membership',
    about: 'removes a node from the cluster, then adds it again as a new, empty member',
    ...commandTraits(
      ({ administration }) => changesMembers(administration),
      'the built-in register, or an adapter with a leave function',
    ),
    minNodes: 2,
    effect: 'kills',
    band: {
      name: 'membership',
      ...membershipCalls,
      colour: '#C0A0E9',
    },
  },
  (context) => {
    const { administration } = roleTraitsOf(context.system);
    return changesMembers(administration) ? new MembershipCommands(context, administration) : undefined;
  },
  {
    timeoutMs: (context) => maxElectionWaitMs + TIMEOUT_MS + agreementTimeoutMs(context),
    inBackground: ['shrink', 'shrink-twice', 'grow'],
    injections: ({ environment, system }) =>
      [
        ...(environment.nodes.length <= minVoters || system.leaderless ? [] : whileCutOff),
        { call: { f: 'shrink', value: 'primaries' }, weight: 1 },
        { call: { f: 'shrink', value: 'one' }, weight: 2 },
        ...(environment.nodes.length < minVotersForOverlap ? [] : overlapping),
      ].map((injection) => ({ ...injection, isLasting: true })),
    recovery: { f: 'grow', value: 'patient' },
  },
);

export function changesMembers(
  administration: Administration | undefined,
): administration is Administration & Membership {
  return administration?.remove !== undefined;
}

class MembershipCommands implements AdminCommands {
  readonly #roster: Roster;
  readonly #cutOff: LeaderCutOff;
  readonly #comparison: MemberComparison;
  /** The time limit of a grow while other faults may be waiting for their heal. */
  #growTimeoutMs: number;
  /** The latest change, if it has outlived its call. */
  #abandoned: Promise<FaultOutcome> | undefined;

  constructor(context: FaultContext, administration: Membership) {
    this.#growTimeoutMs = administration.joinTimeoutMs ?? GROW_TIMEOUT_MS;
    this.#roster = new Roster(context, administration);
    this.#cutOff = new LeaderCutOff(context);
    this.#comparison = new MemberComparison(this.#roster);
  }

  async inject(call: Call, random: Random, signal: AbortSignal, release?: () => void): Promise<FaultOutcome> {
    await this.#awaitAbandoned(signal);
    this.#roster.release = release;
    return this.#afterComparison(signal, () => this.#shrink(call, random, signal));
  }

  async settle(signal: AbortSignal, { value }: Call, release?: () => void): Promise<FaultOutcome> {
    await this.#awaitAbandoned(signal);
    this.#roster.release = release;
    return this.#afterComparison(signal, () => this.#grow(value === 'patient', signal));
  }

  async restore(): Promise<FaultOutcome> {
    const healed = await this.#cutOff.heal();
    if (healed.status === 'failed') return healed;
    await this.#awaitAbandoned();
    if (this.#roster.context.run.isDiscarded()) return skipped('the cluster is about to be discarded');
    return this.#withTimeout(GROW_TIMEOUT_MS, (late) => grow(this.#roster, electionMs, late));
  }

  async #awaitAbandoned(signal?: AbortSignal): Promise<void> {
    const abandoned = this.#abandoned;
    this.#abandoned = undefined;
    if (abandoned !== undefined)
      await withTimeout(this.#roster.context.timer, LAST_STEP_MS, () => abandoned, signal);
  }

  /** A change would overwrite a wrong configuration, and so hide it. */
  async #afterComparison(signal: AbortSignal, change: () => Promise<FaultOutcome>): Promise<FaultOutcome> {
    const compared = await this.#comparison.compare(signal);
    const outcome = await change();
    return { ...outcome, evidence: { ...compared, ...outcome.evidence } };
  }

  async #shrink({ f, value }: Call, random: Random, signal: AbortSignal): Promise<FaultOutcome> {
    const outcome =
      f === 'shrink-cut-off'
        ? await shrinkCutOff(this.#roster, this.#cutOff, value, random, signal)
        : undefined;
    if (outcome !== undefined) {
      if (outcome.status !== 'applied' || random.next() >= comparedCutOffShare) return outcome;
      return { ...outcome, evidence: { ...outcome.evidence, ...(await this.#comparison.compare(signal)) } };
    }
    const { context, release } = this.#roster;
    await awaitElection(context, signal, release);
    const remove = (late: AbortSignal) =>
      (f === 'shrink-twice' ? shrinkTwice : shrink)(this.#roster, value, random, late);
    return skipOnFailure(await this.#withTimeout(SHRINK_TIMEOUT_MS, remove, signal));
  }

  async #grow(isPatient: boolean, signal: AbortSignal): Promise<FaultOutcome> {
    const { context, removed, release } = this.#roster;
    const { nodeStates, timer } = context;
    // A grow keeps other faults away from its nodes, so none of them may be waiting for a heal.
    const impaired = release && [...removed].find((name) => nodeStates.awaitsHeal(name));
    if (impaired !== undefined) return skipped(`another fault is active on ${impaired}`, awaitsCalm);
    const startedAt = timer.now();
    const outcome = await this.#withTimeout(
      isPatient ? GROW_TIMEOUT_MS : this.#growTimeoutMs,
      (late) => grow(this.#roster, isPatient ? electionMs : 0, late),
      signal,
    );
    if (elapsedMs(timer, startedAt) >= this.#growTimeoutMs)
      this.#growTimeoutMs = Math.min(GROW_TIMEOUT_MS, 2 * this.#growTimeoutMs);
    return skipOnFailure(outcome);
  }

  /** Runs `act` with a timeout. The next grow finishes anything left half-done. */
  async #withTimeout(
    timeoutMs: number,
    act: (timeoutSignal: AbortSignal) => Promise<FaultOutcome>,
    signal?: AbortSignal,
  ): Promise<FaultOutcome> {
    const { timer } = this.#roster.context;
    let acting: Promise<FaultOutcome> | undefined;
    const outcome = await withTimeout(
      timer,
      timeoutMs,
      (timeoutSignal) => (acting = act(timeoutSignal)),
      signal,
    );
    if (outcome !== undefined) return outcome;
    // The abort makes `act` finish with its last error, which explains the timeout.
    const last = await withTimeout(timer, LAST_ERROR_MS, async () => ({ outcome: await acting }));
    if (last === undefined) this.#abandoned = acting;
    const reason = last?.outcome?.reason;
    return failed(
      `timed out after ${timeoutMs / 1000} s${reason === undefined ? '' : `: ${reason}`}`,
      awaitsCalm,
    );
  }
}

/** Reports a failure as skipped, since other faults may be the cause. The final restore fails if a node is still missing. */
function skipOnFailure(outcome: FaultOutcome): FaultOutcome {
  return outcome.status === 'failed' ? { ...outcome, status: 'skipped' } : outcome;
}

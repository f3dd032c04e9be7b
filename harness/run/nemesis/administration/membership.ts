// Removes a node from the cluster and adds it back, with these safeguards:
//
// A node is removed only if a majority of the remaining voters is running. Two changes overlap only if at least three other
// voters are running, which are a majority whatever becomes of the two.
//
// A removed node rejoins empty, as a new member, because the cluster no longer relies on its earlier votes or log.
//
// If a removal's outcome is unknown, the node is removed again before it rejoins. The voter list cannot settle the
// question, since a pending removal may still take effect. After an abandoned join it is removed again too, before it is
// wiped, or it would become two members.
//
// A leader that is cut off may be asked to remove all other nodes. One of them is then replaced as above. Once that change has been
// committed, the earlier requests can no longer take effect, so the nodes that are still voters stay as they are.

import type { Call } from '../../../../checkers/history/operation.ts';
import type { Json } from '../../../../checkers/json.ts';
import type { Node } from '../../../core/environment.ts';
import type { Random } from '../../../core/random.ts';
import type { Administration, Membership } from '../../../core/system.ts';
import { roleTraitsOf } from '../../../core/system-roles.ts';
import { elapsedMs, withTimeout } from '../../../core/time/clock.ts';
import {
  type FaultContext,
  type FaultType,
  failed,
  reasonOf,
  recordIntent,
  runningLeaders,
  runningNodes,
  skipped,
} from '../fault-context.ts';
import type { Injection } from '../fault-schedule.ts';
import { commandTraits } from '../fault-traits.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { type AdminCommands, commandFault } from './command-fault.ts';
import { LeaderCutOff } from './cut-off-leader.ts';

const TIMEOUT_MS = 60_000;
const SHRINK_TIMEOUT_MS = 15_000;
/** Includes the time that a joining node needs to catch up. */
const GROW_TIMEOUT_MS = 45_000;
/** After other faults are healed, the cluster may need this long to elect a leader. */
const ELECTION_MS = 10_000;
const RETRY_MS = 100;
const LAST_ERROR_MS = 500;
const minVoters = 2;
const minVotersForOverlap = 5;
/** The second of two overlapping changes begins up to this long after the first. */
const maxOverlapDelayMs = 20;

/** The evidence of a call that other faults may have hindered. They hold back while it is repeated. */
const awaitsCalm = { awaitsCalm: true };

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
      from: ['shrink', 'shrink-twice', 'shrink-cut-off'],
      to: ['grow'],
      colour: '#C0A0E9',
    },
  },
  (context) => {
    const { administration } = roleTraitsOf(context.system);
    return changesMembers(administration) ? new MembershipCommands(context, administration) : undefined;
  },
  {
    timeoutMs: TIMEOUT_MS,
    inBackground: ['shrink', 'shrink-twice', 'grow'],
    injections: ({ environment, system }) => [
      ...(environment.nodes.length <= minVoters || system.leaderless ? [] : whileCutOff),
      { call: { f: 'shrink', value: 'primaries' }, weight: 1 },
      { call: { f: 'shrink', value: 'one' }, weight: 2 },
      ...(environment.nodes.length < minVotersForOverlap ? [] : overlapping),
    ],
    recovery: { f: 'grow', value: 'patient' },
  },
);

export function changesMembers(
  administration: Administration | undefined,
): administration is Administration & Membership {
  return administration?.remove !== undefined;
}

class MembershipCommands implements AdminCommands {
  readonly #context: FaultContext;
  readonly #administration: Membership;
  /** Nodes that were removed, or may have been. */
  readonly #removed = new Set<string>();
  /** The nodes whose removal was requested but not confirmed. */
  readonly #unconfirmed = new Set<string>();
  /** Those of them that only an isolated leader was asked to remove. */
  readonly #doubtful = new Set<string>();
  readonly #cutOff: LeaderCutOff;
  /** The nodes whose join has begun since their last removal. Any other removed node is not back, whatever a list of voters says. */
  readonly #joining = new Set<string>();
  /** Whether the next grow adds the removed nodes at the same time. If that fails, later ones add them in turn. */
  #joinsOverlap = false;
  /** Lets other faults go on, once the current call has a request to send. */
  #release: (() => void) | undefined;

  /** The time limit of a grow while other faults may be waiting for their heal. */
  #growTimeoutMs: number;

  constructor(context: FaultContext, administration: Membership) {
    this.#growTimeoutMs = administration.joinTimeoutMs ?? GROW_TIMEOUT_MS;
    this.#context = context;
    this.#administration = administration;
    this.#cutOff = new LeaderCutOff(context);
  }

  async inject(
    { f, value }: Call,
    random: Random,
    signal: AbortSignal,
    release?: () => void,
  ): Promise<FaultOutcome> {
    this.#release = release;
    if (f === 'shrink-cut-off') return this.#shrinkCutOff(value, random, signal);
    const shrink = (timeoutSignal: AbortSignal) =>
      f === 'shrink-twice'
        ? this.#shrinkTwice(value, random, timeoutSignal)
        : this.#shrink(value, random, timeoutSignal);
    return skipOnFailure(await this.#withTimeout(SHRINK_TIMEOUT_MS, shrink, signal));
  }

  async settle(signal: AbortSignal, { value }: Call, release?: () => void): Promise<FaultOutcome> {
    const { nodeStates, timer } = this.#context;
    // A grow keeps other faults away from its nodes, so none of them may be waiting for a heal.
    const awaitsHeal = (name: string): boolean =>
      nodeStates.awaitsHeal(name) || (this.#unconfirmed.has(name) && nodeStates.state(name) === 'dead');
    const impaired = release && [...this.#removed].find(awaitsHeal);
    if (impaired !== undefined) return skipped(`another fault is active on ${impaired}`, awaitsCalm);
    this.#release = release;
    const isPatient = value === 'patient';
    const startedAt = timer.now();
    const outcome = await this.#withTimeout(
      isPatient ? GROW_TIMEOUT_MS : this.#growTimeoutMs,
      (timeoutSignal) => this.#grow(isPatient ? ELECTION_MS : 0, timeoutSignal),
      signal,
    );
    if (elapsedMs(timer, startedAt) >= this.#growTimeoutMs)
      this.#growTimeoutMs = Math.min(GROW_TIMEOUT_MS, 2 * this.#growTimeoutMs);
    return skipOnFailure(outcome);
  }

  async restore(): Promise<FaultOutcome> {
    const healed = await this.#cutOff.heal();
    if (healed.status === 'failed') return healed;
    return this.#withTimeout(GROW_TIMEOUT_MS, (timeoutSignal) => this.#grow(ELECTION_MS, timeoutSignal));
  }

  /** Excludes nodes with corrupted data, which may still crash later. */
  #runningVoters(voters: readonly string[]): number {
    return runningNodes(this.#context).filter(
      ({ name }) => voters.includes(name) && !this.#context.nodeStates.has(name, 'damaged'),
    ).length;
  }

  #canBeRemoved(name: string, voters: readonly string[]): boolean {
    const others = voters.filter((voter) => voter !== name);
    return others.length >= minVoters && 2 * this.#runningVoters(others) > others.length;
  }

  #whyNoneRemovable(voters: readonly string[]): string {
    return `no voter can be removed: only ${this.#runningVoters(voters)} of ${voters.length} voters are running with intact data`;
  }

  /** Returns false if the system declines. */
  async #tryRemove(node: Node, signal: AbortSignal): Promise<boolean> {
    const wasUnconfirmed = this.#unconfirmed.has(node.name);
    this.#unconfirmed.add(node.name);
    this.#context.nodeStates.set(node.name, 'joining', false);
    this.#release?.();
    const wasHealthy = this.#areOthersHealthy(node);
    const removal = await this.#administration.remove(node, runningNodes(this.#context), signal);
    // In an impaired cluster, the request may have failed for lack of a quorum.
    if (removal === 'unlisted' && !(wasHealthy && this.#areOthersHealthy(node)))
      throw new Error(`the removal of ${node.name} cannot be confirmed while other faults are active`);
    const isDeclined = removal === 'declined';
    if (!isDeclined || !wasUnconfirmed) this.#unconfirmed.delete(node.name);
    if (!isDeclined) this.#doubtful.delete(node.name);
    return !isDeclined;
  }

  #areOthersHealthy(node: Node): boolean {
    const { environment, nodeStates, linkRules } = this.#context;
    const members = environment.nodes.filter(
      ({ name }) => !nodeStates.has(name, 'removed') || (name !== node.name && this.#doubtful.has(name)),
    );
    const isHealthy = ({ name }: Node) =>
      nodeStates.state(name) === 'running' || nodeStates.has(name, 'damaged');
    return linkRules.all().length === 0 && members.every(isHealthy);
  }

  /** Removes a member, and marks it for the next grow. False if the system declines. */
  async #removeMember(node: Node, signal: AbortSignal): Promise<boolean> {
    const wasRemoved = this.#removed.has(node.name);
    this.#removed.add(node.name);
    const wasJoining = this.#joining.delete(node.name);
    this.#context.nodeStates.set(node.name, 'removed', true);
    if (await this.#tryRemove(node, signal)) return true;
    if (wasJoining) this.#joining.add(node.name);
    if (!wasRemoved) this.#removed.delete(node.name);
    this.#context.nodeStates.set(node.name, 'removed', wasRemoved);
    return false;
  }

  async #remove(node: Node, signal: AbortSignal): Promise<void> {
    if (!(await this.#tryRemove(node, signal))) throw new Error(`the system refused to remove ${node.name}`);
  }

  async #shrink(spec: Json | undefined, random: Random, signal: AbortSignal): Promise<FaultOutcome> {
    const startedAt = this.#context.timer.now();
    try {
      const voters = await this.#administration.voters(runningNodes(this.#context), signal);
      const pending = voters.find((name) => this.#unconfirmed.has(name));
      const [leader] = spec === 'primaries' ? await runningLeaders(this.#context, signal) : [];
      const candidates = runningNodes(this.#context).filter(
        ({ name }) =>
          voters.includes(name) &&
          (pending ?? name) === name &&
          (!Array.isArray(spec) || spec.includes(name)),
      );
      if (pending !== undefined && candidates.length === 0)
        return skipped(`the removal of ${pending} may still take effect`, { voters });
      const node = candidates.find(({ name }) => name === leader) ?? random.shuffle(candidates)[0];
      if (node === undefined || !this.#canBeRemoved(node.name, voters))
        return skipped(this.#whyNoneRemovable(voters), { voters, ...awaitsCalm });
      const refused = await recordIntent(this.#context, { f: 'shrink', targets: [node.name] });
      if (refused !== undefined) return refused;
      if (!(await this.#removeMember(node, signal))) {
        const others = candidates.filter((other) => other !== node).map(({ name }) => name);
        if (others.length > 0) return await this.#shrink(others, random, signal);
        return skipped(`the system refused to remove ${node.name}`, { voters });
      }
      return await this.#verifyRemoval([node.name], startedAt, signal);
    } catch (error) {
      // The cluster may be unable to commit while other faults are active. The next grow finishes the job.
      return skipped(reasonOf(error), awaitsCalm);
    }
  }

  /** Requests a second removal before the first is committed. Removes only one node if the cluster cannot spare two. */
  async #shrinkTwice(spec: Json | undefined, random: Random, signal: AbortSignal): Promise<FaultOutcome> {
    const { timer } = this.#context;
    const startedAt = timer.now();
    try {
      const delayMs = random.integer(maxOverlapDelayMs);
      const voters = await this.#administration.voters(runningNodes(this.#context), signal);
      const [leader] = spec === 'primaries' ? await runningLeaders(this.#context, signal) : [];
      const shuffled = random.shuffle(voters);
      const preferred = Array.isArray(spec) ? spec : [leader, ...shuffled.filter((name) => name !== leader)];
      const pair = preferred
        .flatMap((name) => runningNodes(this.#context).filter((node) => node.name === name))
        .slice(0, 2);
      const canSpareTwo =
        this.#removed.size === 0 &&
        this.#runningVoters(voters) >= Math.max(minVotersForOverlap, voters.length);
      if (!canSpareTwo || pair.length < 2) return await this.#shrink(spec, random, signal);
      const refused = await recordIntent(this.#context, { f: 'shrink-twice', targets: namesOf(pair) });
      if (refused !== undefined) return refused;
      await allFinished(
        pair.map(async (node, i) => {
          if (i > 0) await timer.sleep(delayMs, signal);
          await this.#removeMember(node, signal);
        }),
      );
      this.#joinsOverlap = true;
      const targets = namesOf(pair).filter((name) => this.#removed.has(name));
      if (targets.length === 0) return skipped(`the system refused to remove ${namesOf(pair).join(' and ')}`);
      return await this.#verifyRemoval(targets, startedAt, signal);
    } catch (error) {
      return skipped(reasonOf(error), awaitsCalm);
    }
  }

  async #shrinkCutOff(spec: Json | undefined, random: Random, signal: AbortSignal): Promise<FaultOutcome> {
    const context = this.#context;
    const { environment, nodeStates, linkRules } = context;
    const [leading] = await runningLeaders(context, signal);
    const leader = environment.nodes.find(({ name }) => name === leading);
    const requestRemoval = this.#administration.requestRemoval?.bind(this.#administration);
    const isIntact = environment.nodes.every(({ name }) => !nodeStates.has(name, 'damaged'));
    const isCalm = linkRules.all().length === 0 && runningNodes(context).length === environment.nodes.length;
    if (this.#removed.size > 0 || !isIntact) return skipped('a node was removed, or its data is corrupted');
    if (!isCalm) return skipped('other faults are active', awaitsCalm);
    if (leader === undefined) return skipped('no node claims to be the leader', awaitsCalm);
    if (requestRemoval === undefined) return skipped('the system cannot send a request to its leader');
    const others = random.shuffle(environment.nodes.filter((node) => node !== leader));
    const leaving = Array.isArray(spec)
      ? others.filter(({ name }) => spec.includes(name))
      : others.slice(0, spec === 'all' ? Infinity : 1);
    const targets = namesOf(leaving);
    if (targets.length === 0) return skipped('no node was chosen');
    const refused = await recordIntent(context, { f: 'shrink-cut-off', targets });
    if (refused !== undefined) return refused;
    const requests = leaving.map((node) => (late: AbortSignal) => {
      for (const nodes of [this.#removed, this.#unconfirmed, this.#doubtful]) nodes.add(node.name);
      nodeStates.set(node.name, 'removed', true);
      this.#joining.delete(node.name);
      return requestRemoval(node, leader, late);
    });
    const outcome = await this.#cutOff.run(leader, requests, random, signal);
    return { ...outcome, evidence: { targets, ...outcome.evidence } };
  }

  async #verifyRemoval(
    targets: readonly string[],
    startedAt: number,
    signal: AbortSignal,
  ): Promise<FaultOutcome> {
    // A removed leader steps down, and the others elect the next one first.
    const voters = await this.#votersWithin(ELECTION_MS, signal);
    const evidence = { targets, voters, ms: elapsedMs(this.#context.timer, startedAt) };
    const stayed = targets.find((name) => voters.includes(name));
    if (stayed === undefined) return { status: 'applied', evidence };
    return failed(`${stayed} was removed, but is still a voter`, evidence);
  }

  /**
   * The voters according to the leader. Retries for `timeoutMs` while there is no leader, or while `leaving` may still be removed
   * and the others cannot do without it.
   */
  async #votersWithin(timeoutMs: number, signal: AbortSignal, leaving?: string): Promise<readonly string[]> {
    const startedAt = this.#context.timer.now();
    for (;;) {
      try {
        const voters = await this.#administration.voters(runningNodes(this.#context), signal);
        const isPending = leaving !== undefined && this.#unconfirmed.has(leaving) && voters.includes(leaving);
        if (isPending && !this.#canBeRemoved(leaving, voters))
          throw new Error(this.#whyNoneRemovable(voters));
        return voters;
      } catch (error) {
        if (signal.aborted || elapsedMs(this.#context.timer, startedAt) >= timeoutMs) throw error;
      }
      await this.#context.timer.sleep(RETRY_MS, signal);
    }
  }

  async #grow(timeoutMs: number, signal: AbortSignal): Promise<FaultOutcome> {
    if (this.#removed.size === 0) return skipped('no node was removed');
    const { timer, nodeStates } = this.#context;
    const startedAt = timer.now();
    const held = [...this.#removed];
    for (const name of held) nodeStates.set(name, 'replacing', true);
    try {
      const targets: string[] = [];
      let voters: readonly string[] = [];
      while (this.#removed.size > 0) {
        const next = await this.#nextToReplace(timeoutMs, signal);
        await this.#replace(next, timeoutMs, signal);
        targets.push(...next);
        voters = await this.#votersWithin(timeoutMs, signal);
        const missing = next.filter((name) => !voters.includes(name));
        if (missing.length > 0)
          return failed(`${missing.join(', ')} joined, but did not become a voter`, { targets, voters });
        for (const name of [...next, ...voters.filter((voter) => this.#doubtful.has(voter))]) {
          for (const nodes of [this.#removed, this.#unconfirmed, this.#doubtful]) nodes.delete(name);
          this.#markAsMember({ name });
        }
      }
      const evidence = { targets, rejoined: targets, voters, ms: elapsedMs(timer, startedAt) };
      return { status: 'applied', evidence };
    } catch (error) {
      return failed(reasonOf(error), { targets: held, ...awaitsCalm });
    } finally {
      for (const name of held) nodeStates.set(name, 'replacing', false);
    }
  }

  /** Doubtful nodes come last, and one at a time, since the cluster may still need the others. */
  async #nextToReplace(timeoutMs: number, signal: AbortSignal): Promise<readonly string[]> {
    const certain = [...this.#removed].filter((name) => !this.#doubtful.has(name));
    if (certain.length > 0) return certain;
    const voters = await this.#votersWithin(timeoutMs, signal);
    const outside = [...this.#doubtful].filter((name) => !voters.includes(name));
    return [...outside, ...this.#doubtful].slice(0, 1);
  }

  async #replace(names: readonly string[], timeoutMs: number, signal: AbortSignal): Promise<void> {
    const overlaps = this.#joinsOverlap;
    this.#joinsOverlap = false;
    // All removals are settled first, so that a joining node is told exactly who the members are.
    const outside: Node[] = [];
    for (const node of this.#context.environment.nodes.filter(({ name }) => names.includes(name))) {
      const votes = (await this.#votersWithin(timeoutMs, signal, node.name)).includes(node.name);
      if (votes && this.#joining.has(node.name) && !this.#unconfirmed.has(node.name)) {
        this.#markAsMember(node);
        continue;
      }
      // The node keeps running meanwhile, since the others may need its vote to commit the removal.
      if (votes || this.#doubtful.has(node.name)) await this.#tryRemove(node, signal);
      await this.#evict(node, signal);
      outside.push(node);
    }
    if (overlaps) await allFinished(outside.map((node) => this.#join(node, signal)));
    else for (const node of outside) await this.#join(node, signal);
  }

  /** Leaves the node dead, and certainly not a member. */
  async #evict(node: Node, signal: AbortSignal): Promise<void> {
    const state = await node.state();
    this.#context.nodeStates.observe(node.name, state);
    // Another fault will resume the node, and the next grow continues here.
    if (state === 'paused') throw new Error(`${node.name} is paused`);
    // Remove the node again once it is dead. Another membership change may have made it a voter again, and the others would
    // then rely on state that is about to be wiped.
    if (state === 'running') await node.signal('SIGKILL');
    this.#context.nodeStates.observe(node.name, await node.state());
    try {
      await this.#remove(node, signal);
    } catch (error) {
      // The others may need this node for a quorum.
      if (state === 'running') await this.#context.system.start(node, this.#context.environment.nodes);
      this.#context.nodeStates.observe(node.name, await node.state());
      throw error;
    }
  }

  async #join(node: Node, signal: AbortSignal): Promise<void> {
    this.#joining.add(node.name);
    this.#release?.();
    await node.wipe();
    this.#context.nodeStates.set(node.name, 'joining', true);
    try {
      await this.#administration.join(node, this.#context.environment.nodes, signal);
    } catch (error) {
      if (this.#administration.joinTimeoutMs === undefined) throw error;
      // The node may be a voter whose process never started, so the next grow starts over.
      this.#unconfirmed.add(node.name);
      this.#context.nodeStates.observe(node.name, await node.state());
      throw error;
    }
    this.#context.nodeStates.observe(node.name, await node.state());
    this.#markAsMember(node);
  }

  #markAsMember({ name }: Pick<Node, 'name'>): void {
    for (const condition of ['removed', 'joining'] as const)
      this.#context.nodeStates.set(name, condition, false);
  }

  /** Runs `act` with a timeout. The next grow finishes anything left half-done. */
  async #withTimeout(
    timeoutMs: number,
    act: (timeoutSignal: AbortSignal) => Promise<FaultOutcome>,
    signal?: AbortSignal,
  ): Promise<FaultOutcome> {
    const { timer } = this.#context;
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
    const reason = last?.outcome?.reason;
    return failed(
      `timed out after ${timeoutMs / 1000} s${reason === undefined ? '' : `: ${reason}`}`,
      awaitsCalm,
    );
  }
}

function namesOf(nodes: readonly Node[]): readonly string[] {
  return nodes.map(({ name }) => name);
}

/** Like `Promise.all`, but rejects only once all have finished, so that no change outlives its call. */
async function allFinished(changes: readonly Promise<void>[]): Promise<void> {
  await Promise.allSettled(changes);
  await Promise.all(changes);
}

/** Reports a failure as skipped, since other faults may be the cause. The final restore fails if a node is still missing. */
function skipOnFailure(outcome: FaultOutcome): FaultOutcome {
  return outcome.status === 'failed' ? { ...outcome, status: 'skipped' } : outcome;
}

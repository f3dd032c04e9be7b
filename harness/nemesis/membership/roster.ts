// What the membership fault knows of its removals and joins, and the requests that change it.

import type { Node } from '../../core/environment.ts';
import type { Membership } from '../../core/system.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { runningNodes } from '../choose-nodes.ts';
import type { FaultContext } from '../fault-context.ts';

export const minVoters = 2;
/** After other faults are healed, the cluster may need this long to elect a leader. */
export const electionMs = 10_000;
const retryMs = 100;

/** The evidence of a call that other faults may have hindered. They hold back while it is repeated. */
export const awaitsCalm = { awaitsCalm: true };

export class Roster {
  readonly context: FaultContext;
  readonly administration: Membership;
  /** Nodes that were removed, or may have been. */
  readonly removed = new Set<string>();
  /** The nodes whose removal was requested but not confirmed. */
  readonly unconfirmed = new Set<string>();
  /** The unconfirmed nodes that only an isolated leader was asked to remove. */
  readonly doubtful = new Set<string>();
  /** The nodes whose join has begun since their last removal. Any other removed node is not back, whatever a list of voters says. */
  readonly joining = new Set<string>();
  /** Whether the next grow adds the removed nodes at the same time. If that fails, later ones add them in turn. */
  joinsOverlap = false;
  /** Lets other faults go on, once the current call has a request to send. */
  release: (() => void) | undefined;

  constructor(context: FaultContext, administration: Membership) {
    this.context = context;
    this.administration = administration;
  }

  /** Excludes nodes with corrupted data, which may still crash later. */
  runningVoters(voters: readonly string[]): number {
    return runningNodes(this.context).filter(
      ({ name }) => voters.includes(name) && !this.context.nodeStates.has(name, 'damaged'),
    ).length;
  }

  canBeRemoved(name: string, voters: readonly string[]): boolean {
    const others = voters.filter((voter) => voter !== name);
    return others.length >= minVoters && 2 * this.runningVoters(others) > others.length;
  }

  whyNoneRemovable(voters: readonly string[]): string {
    return `no voter can be removed: only ${this.runningVoters(voters)} of ${voters.length} voters are running with intact data`;
  }

  /** Returns false if the system declines. */
  async tryRemove(node: Node, signal: AbortSignal): Promise<boolean> {
    const wasUnconfirmed = this.unconfirmed.has(node.name);
    this.unconfirmed.add(node.name);
    this.context.nodeStates.set(node.name, 'joining', false);
    this.release?.();
    const wasHealthy = this.#areOthersHealthy(node);
    const removal = await this.administration.remove(node, runningNodes(this.context), signal);
    // In an impaired cluster, the request may have failed for lack of a quorum.
    if (removal === 'unlisted' && !(wasHealthy && this.#areOthersHealthy(node)))
      throw new Error(`the removal of ${node.name} cannot be confirmed while other faults are active`);
    const isDeclined = removal === 'declined';
    if (!isDeclined || !wasUnconfirmed) this.unconfirmed.delete(node.name);
    if (!isDeclined) this.doubtful.delete(node.name);
    return !isDeclined;
  }

  #areOthersHealthy(node: Node): boolean {
    const { environment, nodeStates, linkRules } = this.context;
    const members = environment.nodes.filter(
      ({ name }) => !nodeStates.has(name, 'removed') || (name !== node.name && this.doubtful.has(name)),
    );
    // A grow starts the doubtful nodes and keeps faults away from them, so one that is dead has exited because it was removed.
    const hasLeft = (name: string) =>
      this.doubtful.has(name) && nodeStates.has(name, 'reserved') && !nodeStates.awaitsHeal(name);
    const isHealthy = ({ name }: Node) =>
      nodeStates.state(name) === 'running' || nodeStates.has(name, 'damaged') || hasLeft(name);
    return linkRules.all().length === 0 && members.every(isHealthy);
  }

  /** Removes a member, and marks it for the next grow. False if the system declines. */
  async removeMember(node: Node, signal: AbortSignal): Promise<boolean> {
    const wasRemoved = this.removed.has(node.name);
    this.removed.add(node.name);
    const wasJoining = this.joining.delete(node.name);
    this.context.nodeStates.set(node.name, 'removed', true);
    if (await this.tryRemove(node, signal)) return true;
    if (wasJoining) this.joining.add(node.name);
    if (!wasRemoved) this.removed.delete(node.name);
    this.context.nodeStates.set(node.name, 'removed', wasRemoved);
    return false;
  }

  /**
   * The voters according to the leader. Retries for `timeoutMs` while there is no leader, or while `leaving` may still be removed
   * and the others cannot do without it.
   */
  async votersWithin(timeoutMs: number, signal: AbortSignal, leaving?: string): Promise<readonly string[]> {
    const startedAt = this.context.timer.now();
    for (;;) {
      try {
        const voters = await this.administration.voters(runningNodes(this.context), signal);
        const isPending = leaving !== undefined && this.unconfirmed.has(leaving) && voters.includes(leaving);
        if (isPending && !this.canBeRemoved(leaving, voters)) throw new Error(this.whyNoneRemovable(voters));
        return voters;
      } catch (error) {
        if (signal.aborted || elapsedMs(this.context.timer, startedAt) >= timeoutMs) throw error;
      }
      await this.context.timer.sleep(retryMs, signal);
    }
  }

  /** The node is certainly a member. */
  forget(name: string): void {
    for (const nodes of [this.removed, this.unconfirmed, this.doubtful]) nodes.delete(name);
    this.markAsMember({ name });
  }

  markAsMember({ name }: Pick<Node, 'name'>): void {
    for (const condition of ['removed', 'joining'] as const)
      this.context.nodeStates.set(name, condition, false);
  }
}

/** Like `Promise.all`, but rejects only once all have finished, so that no change outlives its call. */
export async function allFinished(changes: readonly Promise<void>[]): Promise<void> {
  await Promise.allSettled(changes);
  await Promise.all(changes);
}

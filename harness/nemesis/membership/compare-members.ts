// Asks every node for the members, and records whether they agree. A node with a wrong configuration may serve correctly for long,
// until a later change or failure splits the cluster.

import type { Node } from '../../core/environment.ts';
import { elapsedMs, withTimeout } from '../../core/time/clock.ts';
import { stormFault } from '../../facts/storm-conditions.ts';
import { runningNodes } from '../choose-nodes.ts';
import { type FaultContext, nodeNames } from '../fault-context.ts';
import type { Details } from '../outcomes.ts';
import { areAgreed, type MemberLists } from './member-lists.ts';
import type { Roster } from './roster.ts';

const defaultTimeoutMs = 60_000;
const requestMs = 1_000;
const pollMs = { min: 20, max: 1_000 };
/** Nothing of these lasts until their heal. */
const harmlessFaults = ['membership', 'snapshot', 'transfer', stormFault];

/** Nodes have as long to agree as the cluster has to recover. */
export function agreementTimeoutMs({ settings }: FaultContext): number {
  return settings.recoveryTimeoutMs ?? defaultTimeoutMs;
}

export class MemberComparison {
  readonly #roster: Roster;
  /** Until the nodes have agreed once, `members` may mean something else than the configuration. One disagreement is enough. */
  #state: 'untried' | 'agreed' | 'disagreed' = 'untried';

  constructor(roster: Roster) {
    this.#roster = roster;
  }

  /** Resolves to evidence. It is empty if too few nodes answer, or if a fault may keep a node from learning of a change. */
  async compare(signal: AbortSignal): Promise<Details> {
    const { context, administration, removed } = this.#roster;
    const { timer, environment } = context;
    if (administration.membersSeenBy === undefined) return {};
    if (this.#state === 'disagreed') return {};
    const isUndisturbed = context.run.activeFaults().every((fault) => harmlessFaults.includes(fault));
    const mayWait = (): boolean => this.#state === 'agreed' && isUndisturbed && this.#areNodesHealthy();
    if (this.#state === 'agreed' && !mayWait()) return {};
    const certain = nodeNames(environment).filter((name) => !removed.has(name));
    const startedAt = timer.now();
    for (let waitMs = pollMs.min; ; waitMs = Math.min(pollMs.max, 2 * waitMs)) {
      const members = await this.#ask(signal);
      const ms = elapsedMs(timer, startedAt);
      if (Object.keys(members).length < 2) return {};
      if (areAgreed(members, certain)) {
        this.#state = 'agreed';
        const silent = certain.filter((name) => !(name in members));
        return { membersAgree: true, ...(silent.length > 0 && { silentMembers: silent }) };
      }
      if (!mayWait() || signal.aborted || (await this.#hasMemberExited(certain, members))) return {};
      if (ms >= agreementTimeoutMs(context)) {
        this.#state = 'disagreed';
        return { disagreement: { members, ms } };
      }
      await timer.sleep(waitMs, signal);
    }
  }

  /** A node that may have been removed may also have exited. */
  #areNodesHealthy(): boolean {
    const { context, removed } = this.#roster;
    const { nodeStates, linkRules, environment } = context;
    const isHealthy = ({ name }: Node): boolean =>
      !nodeStates.awaitsHeal(name) &&
      !nodeStates.has(name, 'damaged') &&
      (nodeStates.state(name) === 'running' || removed.has(name));
    const hasMajority = 2 * runningNodes(context).length > environment.nodes.length;
    return hasMajority && linkRules.all().length === 0 && environment.nodes.every(isHealthy);
  }

  /** No fault knows of a crash, and the others may be unable to elect a leader without that node. */
  async #hasMemberExited(certain: readonly string[], answers: MemberLists): Promise<boolean> {
    const { nodes } = this.#roster.context.environment;
    const silent = nodes.filter(({ name }) => certain.includes(name) && !(name in answers));
    return (await Promise.all(silent.map((node) => node.state()))).includes('dead');
  }

  /** Leaves out the nodes that do not answer, and those that are being replaced. */
  async #ask(signal: AbortSignal): Promise<MemberLists> {
    const { context, administration, removed, doubtful } = this.#roster;
    const asked = runningNodes(context).filter(({ name }) => !removed.has(name) || doubtful.has(name));
    const answers = asked.map(async (node) => {
      const ask = async (late: AbortSignal) => ({ names: await administration.membersSeenBy?.(node, late) });
      const { names } =
        (await withTimeout(context.timer, requestMs, ask, signal).catch(() => undefined)) ?? {};
      return names === undefined ? [] : [[node.name, names.toSorted()] as const];
    });
    return Object.fromEntries((await Promise.all(answers)).flat());
  }
}

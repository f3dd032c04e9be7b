// A run as the checks and the excuses see it.

import { History } from '../../../checkers/history/history.ts';
import type { NodeName } from '../../core/environment.ts';
import type { JudgedPlan, RecordedFacts } from '../../facts/recorded-facts.ts';
import { Timeline } from './timeline.ts';

export interface JudgedRun extends RecordedFacts {
  readonly plan: JudgedPlan;
  readonly timeline: Timeline;
  /** The run has not reached its planned end. */
  readonly isPartial: boolean;
}

export function roleOf(node: string, { plan }: JudgedRun): string {
  return plan.roles?.find((role) => role.nodes.includes(node))?.name ?? 'a node';
}

/** The nodes, and those that they use. */
export function withUsed(nodes: readonly NodeName[], { usedNodes, plan }: JudgedRun): readonly NodeName[] {
  return nodes.flatMap((node) => [node, ...(usedNodes?.[node] ?? plan.nodes)]);
}

/** A running test passes what it has recorded so far. */
export function judgedRun(
  plan: JudgedPlan,
  history: History,
  facts: RecordedFacts,
  isPartial: boolean,
): JudgedRun {
  return { ...facts, plan, isPartial, timeline: new Timeline(history, plan, facts.exits) };
}

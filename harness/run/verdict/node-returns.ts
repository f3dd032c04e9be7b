// Checks that every node came back after the last heal.

import { type Checker, type CheckResult, distinctViolations } from '../../../checkers/checker.ts';
import { type ChecklistItem, type Goal, met, notShown, violated } from '../../../checkers/checklist.ts';
import { liveness } from '../../../checkers/faults/liveness.ts';
import { type History } from '../../../checkers/history/history.ts';
import { withPowerDamage } from './power-damage.ts';

/** The name of this check, and of its kind of violation. */
export const nodesCheck = 'nodes';

/** What was seen of a node after the last heal, as run.json stores it. */
export interface NodeReturn {
  readonly node: string;
  readonly role: string;
  /** `exempt`: it is down, but a fault damaged its data or removed it. `crashed`: it is down after a crash. */
  readonly state: 'back' | 'exempt' | 'crashed' | 'down';
  /** A clause about the node, such as `it fails its health check`. */
  readonly detail: string;
  /** Why a node that is down is not a violation in this run. */
  readonly excuse?: string;
  /** A correct store may need an operator after this run's faults. */
  readonly mayStayDown?: true;
}

export function nodeGoal(name: string): Goal {
  return { kind: 'node', name };
}

interface Circumstances {
  /** With `--allow liveness`. */
  readonly isAllowed: boolean;
  /** The whole cluster stalled, which the liveness check reports. Nodes that are down are part of that. */
  readonly stall: CheckResult['validity'] | undefined;
}

export function nodeReturnChecker(returns: readonly NodeReturn[], circumstances: Circumstances): Checker {
  return {
    name: nodesCheck,
    check: async (history) =>
      resultOf(
        returns.map((each) => withDamage(each, history)),
        circumstances,
      ),
  };
}

function withDamage(seen: NodeReturn, history: History): NodeReturn {
  return seen.state === 'down' ? { ...seen, detail: withPowerDamage(seen.detail, history, seen.node) } : seen;
}

function resultOf(returns: readonly NodeReturn[], { isAllowed, stall }: Circumstances): CheckResult {
  const allowed = isAllowed && ({ excuse: `--allow ${liveness} accepts it`, mayStayDown: true } as const);
  const checklist = returns.map((each) => itemOf({ ...each, ...allowed }));
  const open = checklist.filter(({ status }) => status !== 'met');
  const details = { down: returns.filter(({ state }) => state !== 'back').map(({ node }) => node) };
  if (open.length === 0) {
    const but = details.down.length === 0 ? '' : `, except ${details.down.join(', ')}, which need not`;
    return { validity: 'valid', summary: `every node is up at the end${but}`, checklist, details };
  }
  const summary = open.map(({ detail }) => detail).join('; ');
  const violations = distinctViolations(
    returns.flatMap(({ role }, i) =>
      checklist[i]?.status === 'violated' ? { name: role, sentence: checklist[i].detail } : [],
    ),
  );
  if (violations.length === 0 || stall === 'invalid')
    return { validity: 'unknown', summary, checklist, details };
  return { validity: 'invalid', summary, violations, checklist, details };
}

function itemOf({ node, state, detail, excuse, mayStayDown }: NodeReturn): ChecklistItem {
  const goal = nodeGoal(node);
  if (state === 'back') return met(goal, `${node}: ${detail}`);
  if (state === 'exempt') return met(goal, `${node} need not come back: ${detail}`);
  if (state === 'crashed') return notShown(goal, `${node} was still down after its crash`);
  const sentence = `${node} did not come back: ${detail}`;
  if (excuse === undefined) return violated(goal, sentence);
  return notShown(
    goal,
    `${sentence} (not a violation, because ${excuse})`,
    mayStayDown ? undefined : 'stall',
  );
}

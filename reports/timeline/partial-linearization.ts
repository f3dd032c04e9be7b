// Linearizes the operations on one key for display, and continues past those that cannot be linearized. The verdict never depends
// on it: the checker stops at the first contradiction, and a reader wants to see the state at later ones too.
//
// The search is just-in-time linearization (Lowe, "Testing for linearizability", 2017): it keeps every configuration that is
// possible after each completion.

import type { Operation } from '../../checkers/history/operation.ts';
import type { Model } from '../../checkers/model.ts';

export interface LinearizationStep {
  readonly id: number;
  /** The state after the operation; for an illegal one, the state at its completion. */
  readonly state: unknown;
  /** The operation fits no order of the legal operations that began before it completed. */
  readonly isIllegal: boolean;
}

export interface PartialLinearization {
  readonly steps: readonly LinearizationStep[];
  /** False if the budget ran out: later operations have no step. */
  readonly isComplete: boolean;
}

/** Counts model steps, weighted by the size of their states, so that the result does not depend on the machine. */
export interface StepBudget {
  remaining: number;
}

interface Trail extends LinearizationStep {
  readonly previous: Trail | undefined;
}

interface Configuration {
  readonly state: unknown;
  /** Ids of operations that have taken effect and will complete later, in increasing order. */
  readonly early: readonly number[];
  /** Ids of operations with an unknown outcome that have taken effect. */
  readonly crashed: readonly number[];
  readonly trail: Trail | undefined;
}

export function partialLinearization(
  model: Model<unknown>,
  operations: readonly Operation[],
  budget: StepBudget,
): PartialLinearization {
  const events = operations
    .filter(({ call, result }) => result !== undefined || !model.isObserver(call, result))
    .flatMap((operation) => [operation.invokedAt, operation.completedAt].map((at) => ({ at, operation })))
    .filter(({ at }) => Number.isFinite(at))
    .sort((a, b) => a.at - b.at);
  const pending = new Set<Operation>();
  let configurations: readonly Configuration[] = [
    { state: model.init(), early: [], crashed: [], trail: undefined },
  ];
  for (const { at, operation } of events) {
    if (at === operation.invokedAt) {
      pending.add(operation);
      continue;
    }
    const next = complete(model, operation, configurations, pending, budget);
    if (budget.remaining <= 0) return { steps: stepsOf(configurations), isComplete: false };
    pending.delete(operation);
    configurations =
      next.length > 0
        ? next
        : configurations.map((each) => ({
            ...each,
            trail: { id: operation.id, state: each.state, isIllegal: true, previous: each.trail },
          }));
  }
  return { steps: stepsOf(configurations), isComplete: true };
}

/** The configurations in which `completed` has taken effect, after any other pending operations. */
function complete(
  model: Model<unknown>,
  completed: Operation,
  configurations: readonly Configuration[],
  pending: ReadonlySet<Operation>,
  budget: StepBudget,
): Configuration[] {
  const seen = new Map<string, (readonly number[])[]>();
  // A configuration is redundant if an equal one has used up fewer crashed operations.
  const isNew = ({ state, early, crashed }: Configuration): boolean => {
    const key = `${early.join()} ${JSON.stringify(model.key(state))}`;
    const known = seen.get(key) ?? [];
    budget.remaining -= key.length / 100 + known.length / 10;
    if (known.some((ids) => ids.every((id) => crashed.includes(id)))) return false;
    seen.set(key, [...known, crashed]);
    return true;
  };
  const queue = configurations.toSorted((a, b) => a.crashed.length - b.crashed.length).filter(isNew);
  const done: Configuration[] = [];
  for (const configuration of queue) {
    if (budget.remaining <= 0) break;
    const { early } = configuration;
    if (early.includes(completed.id)) {
      done.push({ ...configuration, early: early.filter((id) => id !== completed.id) });
      continue;
    }
    budget.remaining -= pending.size;
    for (const next of successors(model, configuration, pending)) if (isNew(next)) queue.push(next);
  }
  return done;
}

/**
 * An operation that only observes the current state can take effect at once, which avoids trying all orders
 * of concurrent reads.
 */
function successors(
  model: Model<unknown>,
  from: Configuration,
  pending: ReadonlySet<Operation>,
): Configuration[] {
  const all: Configuration[] = [];
  for (const operation of pending) {
    if (from.early.includes(operation.id) || from.crashed.includes(operation.id)) continue;
    const next = apply(model, from, operation);
    if (next === undefined) continue;
    if (next.state === from.state && model.isObserver(operation.call, operation.result)) return [next];
    all.push(next);
  }
  return all;
}

function apply(
  model: Model<unknown>,
  from: Configuration,
  { id, call, result }: Operation,
): Configuration | undefined {
  const step = model.step(from.state, call, result);
  if (!step.ok) return undefined;
  const { state } = step;
  const trail = { id, state, isIllegal: false, previous: from.trail };
  return result === undefined
    ? { state, trail, early: from.early, crashed: [...from.crashed, id] }
    : { state, trail, early: [...from.early, id].sort((a, b) => a - b), crashed: from.crashed };
}

function stepsOf([first]: readonly Configuration[]): LinearizationStep[] {
  const steps: LinearizationStep[] = [];
  for (let trail = first?.trail; trail !== undefined; trail = trail.previous) steps.push(trail);
  return steps.reverse();
}

// Routes an exit that no fault caused: it is excused, left to a restart policy, a crash, or a failed start.

import type { Node, UnexpectedExit } from '../../core/environment.ts';
import { isOrdinaryExit } from '../../core/process/ordinary-exit.ts';
import { neverServed, startError } from '../failures/start-errors.ts';
import type { RunState } from '../run-state.ts';
import type { TestPlan } from '../test-plan.ts';

export function handleExit(
  plan: TestPlan,
  state: RunState,
  exit: UnexpectedExit,
  { node, isStarting }: { readonly node: Node | undefined; readonly isStarting: boolean },
): void {
  const error = startError(exit, plan.system.ports, node);
  const excuse = error === undefined ? plan.system.excuseExit?.(exit, isStarting) : undefined;
  if (excuse !== undefined) {
    if (isStarting) return state.observer.note?.(excuse);
    state.onPresumedJob?.(exit.node);
    return state.warn(excuse);
  }
  if (error === undefined && state.applyRestartPolicy?.(exit) === true) return;
  // All nodes are stopped at once, so one may lose its database just before its own signal arrives.
  if (
    state.currentStage === 'system down' &&
    plan.system.restartsAfter?.(exit) === true &&
    isOrdinaryExit(exit)
  )
    return;
  if (error === undefined) state.unexpectedExit(exit);
  // Fuzz trials use --stop-on-crash. Their drawn settings and timing can crash a store whose command is right.
  const isCrash = error === undefined && plan.stopOnCrash === true && exit.code !== 0;
  // A process that exits during cluster startup is not restarted.
  if (isStarting && isCrash) state.endForStartupCrash();
  else if (isStarting) state.abort(error ?? neverServed(exit, node?.logFiles[0]));
  else if (error !== undefined) state.endFor(error);
}

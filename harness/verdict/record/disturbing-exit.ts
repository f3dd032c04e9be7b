// Finds the exit after which a run without faults no longer shows how its system does without them.

import { clientNodes } from '../../core/roles.ts';
import type { RecordedExit } from '../../facts/recorded-facts.ts';
import { type JudgedRun, withUsed } from './judged-run.ts';

/** A job may complete, and a worker that no call reaches may recycle itself. Any other exit disturbs a system as a fault does. */
export function firstDisturbingExit(run: JudgedRun): RecordedExit | undefined {
  const reached = withUsed(clientNodes(run.plan), run);
  const isRoutine = ({ node, code, mayBeJob }: RecordedExit): boolean =>
    code === 0 && (mayBeJob === true || !reached.includes(node));
  return run.exits.find((exit) => exit.at !== undefined && !isRoutine(exit));
}

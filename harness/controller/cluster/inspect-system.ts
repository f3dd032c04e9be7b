// Asks a system that has just started for what it could not say before: its versions, its warnings and the names of its processes.

import { UsageError } from '../../core/errors.ts';
import { allowedInstead } from '../../core/nearest-word.ts';
import { parseProcessTarget } from '../../nemesis/process/named-process-fault.ts';
import type { RunningTest } from '../state/running-test.ts';
import type { TestPlan } from '../state/test-plan.ts';

export async function inspectSystem({ plan, environment, state }: RunningTest): Promise<void> {
  const { system } = plan;
  const sentence = system.lostFirstWrite?.();
  if (sentence !== undefined) state.addBrokenCheck({ check: 'first-write', sentence });
  rejectUnknownProcesses(plan);
  for (const text of await system.warnings(environment.nodes, state.end.signal)) state.warn(text);
  state.addVersions(await system.versions(environment.nodes));
}

function rejectUnknownProcesses({ faultTargets = {}, system }: TestPlan): void {
  const known = system.programs?.names() ?? [];
  for (const value of Object.values(faultTargets).flat()) {
    const program = parseProcessTarget(value)?.program;
    if (program === undefined || known.includes(program)) continue;
    const reason = known.length === 0 ? 'start returns only one process' : allowedInstead(program, known);
    throw new UsageError(`--nemesis: ${system.name} nodes have no process named '${program}'; ${reason}`);
  }
}

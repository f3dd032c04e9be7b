// The scenarios that come with Faultline. Each is a plain file in scenarios/, so that users can copy it.

import { scriptPath } from '../harness/core/process/script-path.ts';
import { allWorkloads } from './registry.ts';

export const classicScenarios = [
  { name: 'deposed-leader', about: 'cuts off the leader, and reads from it after the others have moved on' },
  {
    name: 'skewed-lease',
    about: 'cuts off the leader and sets its clock back, so that it overstays its lease',
  },
  { name: 'forgotten-vote', about: 'restarts a voter between two candidates of the same term' },
  { name: 'figure-8', about: 'overwrites an uncommitted entry that a majority has, as in the Raft paper' },
  { name: 'power-loss', about: 'cuts power to all nodes right after an acknowledged write' },
] as const;

/** A classic scenario stands wherever a test names its workload. */
export const workloadsAndClassics: readonly string[] = [...allWorkloads, ...classicScenarios].map(
  ({ name }) => name,
);

/** Undefined if no classic scenario has this name. */
export function classicScenarioPath(name: unknown): string | undefined {
  const classic = classicScenarios.find((each) => each.name === name);
  return classic && scriptPath(`../workloads/scenarios/${classic.name}.mjs`);
}

// Saves a session's scenario in its run directory.

import { join, relative, resolve } from 'node:path';
import { writeAtomically } from '../../core/write-atomically.ts';
import { toCommand } from '../../plan/flags/config-command.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';
import type { PlannedSession } from './plan-session.ts';
import { type DoneStep, scenarioSource } from './session-scenario.ts';

interface SavedScenario {
  readonly source: string;
  /** Runs it on the same store. */
  readonly command: string;
}

export function saveScenario(
  { plan, config }: PlannedSession,
  steps: readonly DoneStep[],
  directory: string,
): SavedScenario {
  const { workload, nodes: _, ...store } = config;
  const { nodes, roles } = plan.summary;
  const options = { workload: isSystemFile(workload) ? resolve(workload) : workload, nodes: nodes.length };
  const source = scenarioSource({ steps, options, areNodesAlike: roles === undefined });
  const path = join(directory, 'scenario.mjs');
  writeAtomically(path, source);
  // Without --system, `faultline test` would take the project's store.
  const test = { system: 'register', ...store, workload: `./${relative(process.cwd(), path)}` };
  return { source, command: toCommand(test) };
}

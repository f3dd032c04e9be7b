// Loads an adapter's Compose project: once for each process, and only outside the simulator.

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  type ComposeRecord,
  changedParts,
  privateRecordOf,
  type Variables,
} from '../../../docker/compose/compose-record.ts';
import { type Project, type RecordedProject, readProject } from '../../../docker/compose/read-project.ts';
import { wasStartedHere } from '../../core/started-here.ts';
import { composeRecordFile } from '../../run-directory/compose-record.ts';

/** Passes the project into the simulator. */
export const projectVariable = 'FAULTLINE_COMPOSE_PROJECT';
/** Passes the variables of a run that is repeated to worker processes. */
const recordedVariable = 'FAULTLINE_COMPOSE_VARIABLES';

/** All trials of a campaign run the same project, even if its file is edited meanwhile. */
const projects = new Map<string, Promise<RecordedProject>>();

/** `files` are relative to `directory`. Throws UsageError and EnvironmentError. */
export async function loadProject(
  files: readonly string[],
  directory: string,
): Promise<Project & Partial<RecordedProject>> {
  const passed = process.env[projectVariable];
  if (passed !== undefined) return JSON.parse(passed) as Project;
  const paths = files.map((file) => resolve(directory, file));
  const recorded = process.env[recordedVariable] ?? '{}';
  const key = JSON.stringify([paths, recorded]);
  const reading = projects.get(key) ?? readProject(paths, JSON.parse(recorded) as Variables);
  projects.set(key, reading);
  return reading;
}

/**
 * Makes later runs use the variables that this one took from its shell, unless the current shell sets them. Returns a note about
 * those that it does not set. A run from another machine could name any image or host path, so its variables are only listed.
 */
export function adoptComposeVariables(runDirectory: string): string | undefined {
  const record = readComposeRecord(runDirectory);
  if (record === undefined) return undefined;
  const missing = Object.entries(record.variables).filter(([name]) => process.env[name] === undefined);
  if (missing.length === 0) return undefined;
  const list = missing.map(([name, value]) => `${name}=${JSON.stringify(value).slice(1, -1)}`).join(' ');
  const variables = trustedVariables(record);
  if (variables === undefined) return `The run's Compose project had ${list}; set that to repeat it`;
  process.env[recordedVariable] = JSON.stringify(variables);
  return `Using the run's variables for Compose: ${list}`;
}

function trustedVariables(record: ComposeRecord): Variables | undefined {
  if (record.format !== 1) return privateRecordOf(record)?.variables;
  return wasStartedHere(['compose variables', record.variables]) ? record.variables : undefined;
}

/** Lists what differs between two records of a project. Undefined if nothing does, or if a record is missing. */
export function describeProjectChanges(before?: ComposeRecord, after?: ComposeRecord): string | undefined {
  const maxParts = 8;
  const parts = before && after ? changedParts(before, after) : [];
  if (parts.length === 0) return undefined;
  const more = parts.length > maxParts ? ` and ${parts.length - maxParts} more` : '';
  return parts.slice(0, maxParts).join(', ') + more;
}

/** Undefined if the run has no readable one. */
export function readComposeRecord(runDirectory: string): ComposeRecord | undefined {
  try {
    const record = JSON.parse(readFileSync(join(runDirectory, composeRecordFile), 'utf8')) as ComposeRecord;
    const variables = Object.entries(record.variables).filter(([name]) => /^\w+$/.test(name));
    return { ...record, variables: Object.fromEntries(variables) };
  } catch {
    return undefined;
  }
}

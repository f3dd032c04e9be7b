// A system under test from a user's file: its default export is a store, or a whole System.

import { existsSync } from 'node:fs';
import { readFile, realpath } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { Store } from '../../../cluster/adapter/adapter.ts';
import { labelCalls } from '../../../cluster/adapter/label-calls.ts';
import { readAdapter } from '../../../cluster/adapter/read-adapter.ts';
import { buildSystem } from '../../../cluster/adapter/store-system.ts';
import { withMembers } from '../../../cluster/adapter/with-members.ts';
import { systemNamed } from '../../../cluster/systems/registry.ts';
import { describeRefusals } from '../../../docker/compose/refusals.ts';
import type { System as PublicSystem } from '../../api/system.ts';
import { defined } from '../../core/defined.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { UsageError } from '../../core/errors.ts';
import { addSecrets } from '../../core/secrets/known-secrets.ts';
import type { System } from '../../core/system.ts';
import { isOfRunningNodes } from '../running-cluster.ts';
import { adoptSystem } from '../user-objects/adopt.ts';
import { loadProject } from './compose-file.ts';
import { defaultExportOf } from './user-file.ts';

/** Names of built-in systems have neither a path nor an extension. */
export function isSystemFile(name: string | undefined): name is string {
  return name !== undefined && (/[/\\]/.test(name) || /\.[cm]?[jt]s$/.test(name));
}

/** The adapter in the working directory, if it has the name that `init` gives it. */
export function adapterHere(directory = '.'): string | undefined {
  return [`${directory}/store.mjs`, `${directory}/store.mts`].find((file) => existsSync(file));
}

/** Even an unfinished adapter has one of these. */
const adapterMarks = ['start', 'image', 'compose', 'roles', 'objects', 'always', 'eventually', 'openClient'];

/**
 * Whether the file is application code that only has an adapter's name. A file without a default export is not run. One that
 * cannot be loaded may be a broken adapter, so it does not count as unrelated.
 */
export async function isUnrelatedModule(path: string): Promise<boolean> {
  try {
    if (!/\bexport\s*(?:default|\{[^}]*\bdefault)\b/.test(await readFile(path, 'utf8'))) return true;
    const exported = Object(await defaultExportOf(path, '--system')) as object;
    return !adapterMarks.some((field) => field in exported) && !('name' in exported && 'read' in exported);
  } catch {
    return false;
  }
}

/** Throws UsageError if `name` is not a built-in system but an adapter file without its extension. */
export function rejectMissingExtension(name: string): void {
  if (systemNamed(name) !== undefined) return;
  const file = ['mjs', 'js', 'ts', 'mts', 'cjs']
    .map((extension) => `./${name}.${extension}`)
    .find(existsSync);
  if (file !== undefined)
    throw new UsageError(`--system: '${name}' is not a built-in system; did you mean --system ${file}?`);
}

/** Whether the file exports an adapter rather than a whole System. Throws UsageError if it cannot be loaded. */
export async function isStoreFile(name: string | undefined): Promise<boolean> {
  return isSystemFile(name) && !isWholeSystem(await defaultExportOf(name, '--system'));
}

/**
 * `changes` override the adapter's members, and `image` its newest image. Throws UsageError if the file exports no system, or if the system cannot run.
 */
export async function systemFromFile(
  path: string,
  environment: string,
  changes: Pick<Store, 'clientsFollowLeader'> = {},
  image?: string,
): Promise<System> {
  const exported = await defaultExportOf(path, '--system');
  if (isWholeSystem(exported)) return adoptSystem(exported);
  const subject = `--system ${path}:`;
  const written = readAdapter(exported, subject);
  // Resolved like `import.meta.dirname`, which the adapter uses to locate its binary.
  const file = await realpath(path);
  const directory = dirname(file);
  const isRunning = isOfRunningNodes(environment);
  const { start, compose } = written;
  const adapter = withMembers(labelCalls(written as Store, file), {
    // Nodes that are already running need only the adapter's client functions.
    ...(isRunning && start === undefined && { start: () => [] }),
    ...changes,
  });
  if (compose === undefined) return buildSystem(adapter, { subject, directory, image });
  const files = [compose].flat();
  const { record, mask, shardVariables, ...project } = await loadProject(files, directory);
  addSecrets(project.secrets);
  if (!isRunning && project.refusals.length > 0)
    throw new UsageError(describeRefusals(files, project.refusals));
  const system = buildSystem(adapter, { subject, directory, image, services: project.services });
  return {
    ...system,
    definitionWarnings: isRunning
      ? []
      : [...project.warnings, ...(traitsOf(environment).isDeterministic ? project.simulatorWarnings : [])],
    compose: {
      files: files.map((each) => resolve(directory, each)),
      project,
      ...defined({ record, mask, shardVariables }),
    },
  };
}

function isWholeSystem(exported: unknown): exported is PublicSystem {
  return typeof (Object(exported) as { openClient?: unknown }).openClient === 'function';
}

// Every adapter that `init` writes loads.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { readAdapter } from '../../cluster/adapter/read-adapter.ts';
import { storeSystem } from '../../cluster/adapter/store-system.ts';
import { systems } from '../../cluster/systems/registry.ts';
import type { StoreWithRoles } from '../api/adapter-roles.ts';
import { actionsFile, adapterFile } from './adapter-file.ts';
import { composeMembers } from './compose-start.ts';
import { courseLabs } from './course-labs.ts';
import { goExample } from './go-example.ts';
import { imageMembers } from './image-start.ts';
import { type FirstObjectName, firstObjects } from './objects.ts';

const root = join(import.meta.dirname, '../..');
const directory = mkdtempSync(join(tmpdir(), 'faultline-templates-'));

// Inside a simulation, an adapter does not build its binaries.
beforeAll(() => void vi.stubEnv('FAULTLINE_SIMULATION', '1'));
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(directory, { recursive: true });
});

/** Throws if the adapter breaks a rule. Reading a Compose project needs Docker, so only the fields of such an adapter are checked. */
async function load(path: string): Promise<object> {
  const { default: adapter } = (await import(path)) as { default: StoreWithRoles };
  return adapter.compose === undefined ? storeSystem(adapter) : readAdapter(adapter, path);
}

it.each([
  ['example', undefined],
  ['image', imageMembers('my-store:1')],
  ['compose', composeMembers(['compose.yaml'], [])],
])('new adapters load: %s', async (kind, members) => {
  const languages = ['javascript', 'typescript', 'python', 'go'] as const;
  const objects = Object.keys(firstObjects) as FirstObjectName[];
  const files = [
    ...languages.flatMap((language) => objects.map((object) => adapterFile(language, object, members))),
    ...[false, true].map((isTyped) => actionsFile(isTyped, members)),
  ];
  const library = JSON.stringify(join(root, 'harness/api/define-adapter.ts'));
  for (const [i, { path, text }] of files.entries()) {
    const file = join(directory, `${kind}-${i}-${path}`);
    writeFileSync(file, text.replace("from 'faultline'", `from ${library}`));
    expect(await load(file), text).toHaveProperty('name');
  }
});

it.each([
  `harness/templates/${goExample}/store.mjs`,
  ...courseLabs.map((lab) => `harness/templates/course-labs/store/${lab}.mjs`),
  ...new Set(systems.flatMap(({ file }) => file ?? [])),
])('the copy of %s loads', async (file) => {
  expect(await load(join(root, file))).toHaveProperty('name');
});

it.each(systems)('the system $name loads', (entry) => {
  expect(entry.make({})).toHaveProperty('name');
});

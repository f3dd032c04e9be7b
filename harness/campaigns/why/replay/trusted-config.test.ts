import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { rememberStart } from '../../../core/started-here.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import { identityOf, testOfRun } from '../../../plan/config/test-of-run.ts';
import { toCommand } from '../../../plan/flags/config-command.ts';
import { trustedConfig } from './trusted-config.ts';

let directory = '';
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-trust-'));
  vi.stubEnv('XDG_STATE_HOME', directory);
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await rm(directory, { recursive: true, force: true });
});

const harmlessCommand = 'faultline test register --env sim';
const open = (config: SavedConfig, system?: string) =>
  trustedConfig(directory, testOfRun(directory, { config, command: harmlessCommand, seed: 1 }), system);

it.each<[Partial<SavedConfig>, string]>([
  [{ system: './sent.mjs' }, 'has --system ./sent.mjs'],
  [{ environment: 'sim', system: './sent.mjs' }, 'has never been run on this machine'],
  [{ environment: 'sim', workload: './sent.mjs' }, 'has the workload ./sent.mjs'],
  [{ environment: 'sim', system: 'etcd', bin: './sent' }, 'has --bin'],
  [{ environment: 'containers', nodes: ['a'] }, 'has --env containers'],
  [{ environment: 'docker', baseImage: 'other' }, 'has --base-image'],
  [{ running: { startCommand: 'true' } }, 'has --start-command'],
])('a foreign run is rejected, with a saved config or only a command: %j', async (settings, message) => {
  const config = { workload: 'register', ...settings };
  await expect(open(config)).rejects.toThrow(message);
  const older = testOfRun(directory, { command: toCommand(config), seed: 1 });
  await expect(trustedConfig(directory, older)).rejects.toThrow(message);
});

it('a foreign run may use built-in code, and the adapter that the user names', async () => {
  const builtIn = { workload: 'set', environment: 'sim', mutant: 'stale-read', faults: 'faults.json' };
  expect(await open(builtIn)).toEqual(builtIn);
  const adapter = { workload: 'set', system: './store.mjs' };
  expect(await open(adapter, './store.mjs')).toEqual(adapter);
  const moved = await open({ workload: './mine.mjs', system: './store.mjs' }, 'copy/store.mjs');
  expect(moved).toEqual({ workload: './copy/mine.mjs', system: 'copy/store.mjs' });
  await expect(open({ ...adapter, workload: './sent/a.mjs' }, './store.mjs')).rejects.toThrow(
    'has the workload',
  );
  await expect(open({ workload: 'set', system: 'etcd' }, './store.mjs')).rejects.toThrow('remove --system');
});

it('a test that ran on this machine is trusted with any seed, until its config is edited', async () => {
  const config = { workload: 'echo', bin: './node', seed: 2 };
  rememberStart(['plan', identityOf({ ...config, seed: 1 })]);
  expect(await open(config)).toEqual(config);
  await expect(open({ ...config, bin: './other' })).rejects.toThrow('has --bin');
});

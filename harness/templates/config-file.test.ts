import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { configFile, type GatedStore, storeOfConfig } from './config-file.ts';

const local: GatedStore = { system: './store.mjs' };
const inDocker: GatedStore = { ...local, needsDocker: true };

function faultsOf(text: string, platform: string): string {
  const { tests, requiredFaults } = runInNewContext(text.replace('export default', 'config ='), {
    process: { platform },
  });
  expect(tests.store.nemesis).toEqual(requiredFaults);
  return requiredFaults.join();
}

it.each([
  [local, 'linux', 'partition,kill,pause,clock'],
  [local, 'darwin', 'partition,kill,pause'],
  [inDocker, 'darwin', 'partition,kill,pause,clock'],
  [{ ...inDocker, fixedNodes: 1 }, 'linux', 'kill,pause,clock'],
])('gates %j on %s under %s', (store, platform, faults) => {
  expect(faultsOf(configFile(store, true), platform)).toBe(faults);
});

it.each([local, inDocker])('leaves out clock skew for %j if the installation lacks it', (store) => {
  expect(faultsOf(configFile(store, false), 'linux')).toBe('partition,kill,pause');
});

it.each([true, false])('recognizes an unchanged file (clock skew: %s)', (skewsClocks) => {
  expect(storeOfConfig(configFile(inDocker, skewsClocks))).toMatchObject(inDocker);
  expect(storeOfConfig(configFile(local, skewsClocks))).toMatchObject(local);
  expect(storeOfConfig(configFile(local, skewsClocks).replace('20_000', '30_000'))).toBeUndefined();
});

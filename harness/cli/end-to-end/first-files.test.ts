// The files that `faultline init` writes for a new store: each combination loads, and a test runs with them.

import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { systemFromFile } from '../../plan/system-file.ts';
import { exitCodes } from '../../run/exit-codes.ts';
import { clientPrograms } from '../../templates/clients.ts';
import { firstObjects } from '../../templates/objects.ts';
import { decided, type Workplace, workplace } from './compiled-tool.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

let place: Workplace;
beforeEach(async () => {
  place = await workplace();
});
afterEach(() => place[Symbol.asyncDispose]());

describe.each(Object.keys(firstObjects))('a new store of a %s', (object) => {
  // The file for Go compiles its client as soon as it is loaded.
  const languages = Object.keys(clientPrograms).filter((language) => language !== 'go');
  it.each(languages)('serves the calls of its workload, with clients in %s', async (language) => {
    const { exitCode, stdout } = await runIn(place.path, [
      'init',
      '--object',
      object,
      '--language',
      language,
    ]);
    expect(exitCode).toBe(0);
    expect(stdout).toContain(`Next: npx faultline test ${object} --system ./store.mjs`);
    const { objects } = await systemFromFile(join(place.path, 'store.mjs'), 'local');
    expect(objects).toEqual({
      [object]: Object.keys(firstObjects[object as keyof typeof firstObjects].calls),
    });
  });
});

it('a test of the new store passes', { timeout: 300_000 }, async () => {
  expect((await place.start('init', '--object', 'set')).exitCode).toBe(0);
  expect(await readdir(place.path)).toEqual(
    expect.arrayContaining([
      '.github',
      '.gitignore',
      'example-node.mjs',
      'faultline.config.mjs',
      'store.mjs',
    ]),
  );
  const test = ['test', 'set', '--system', './store.mjs', '--nodes', '2', '--nemesis', 'none'];
  const { exitCode, stdout } = await decided(() => place.start(...test, '--time-limit', '2s'));
  expect(stdout).toMatch(/^VALID/);
  expect(exitCode).toBe(exitCodes.valid);
});

it('without a terminal it asks nothing, and says what to write', async () => {
  const { exitCode, stderr } = await place.start('init');
  expect(exitCode).toBe(exitCodes.usage);
  expect(stderr).toContain('--object register|set|queue|lock|counter');
  expect(await readdir(place.path)).toEqual([]);
});

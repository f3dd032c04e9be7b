// `.ci/run` also runs this on the newest Node.js, where it matters.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { workplace } from './compiled-tool.fixture.ts';

it('an adapter that imports a globally installed Faultline is tested without a deprecation warning', async () => {
  await using place = await workplace();
  const env = { NODE_OPTIONS: '--pending-deprecation --throw-deprecation' };
  expect((await place.startWith(env, 'init')).exitCode).toBe(exitCodes.valid);
  await writeFile(
    join(place.path, 'typed.mjs'),
    "import { defineAdapter } from 'faultline'; import store from './store.mjs'; export default defineAdapter(store);",
  );
  const test = 'test register --system ./typed.mjs --nodes 1 --nemesis none --time-limit 1s --overtime 60s';
  const { exitCode, stdout, stderr } = await place.startWith(env, ...test.split(' '));
  expect(stderr).not.toContain('Deprecation');
  expect(exitCode, stdout + stderr).toBe(exitCodes.valid);
});

// The types of `faultline/vitest` in the packed package, with each major version of Vitest. Needs the npm registry.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { root } from './documents.fixture.ts';
import { installPackage } from './package.fixture.ts';

const program = `import { run } from 'faultline';
import 'faultline/vitest';
import { expect } from 'vitest';

const running = run({ workload: 'register' });
expect(await running).toBeLinearizable();
expect.soft(await running).not.toBeLinearizable();
const checked: Promise<void> = expect(running).resolves.toBeLinearizable();
// @ts-expect-error: it takes no argument.
expect(await running).toBeLinearizable(1);
`;

it.each(['4', '5'])('a test for Vitest %s compiles without skipLibCheck', async (major) => {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-vitest-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const inProject = execa({
    cwd: directory,
    env: { NODE_EXTRA_CA_CERTS: process.env['FAULTLINE_TEST_CA_CERTS'] },
  });
  await writeFile(join(directory, 'package.json'), '{"private":true,"type":"module"}');
  await writeFile(join(directory, 'store.test.ts'), program);
  await inProject`npm install --ignore-scripts --no-audit vitest@${major} vite @types/node@22`;
  // Afterwards, because npm removes the packages that it does not know.
  await installPackage(directory);
  const compiler = join(root, 'node_modules/typescript/bin/tsc');
  const flags = '--noEmit --strict --module nodenext --target esnext --types node'.split(' ');
  const { stdout, exitCode } = await inProject({ reject: false })`node ${compiler} ${flags} store.test.ts`;
  expect({ stdout, exitCode }).toEqual({ stdout: '', exitCode: 0 });
});

// What the build takes for out of date, in a checkout with a few files and a build that only prints what changed.

import { cpSync, mkdirSync, mkdtempSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { root } from './documents.fixture.ts';

let directory: string;
const at = (file: string): string => join(directory, file);

function write(file: string, text: string): void {
  mkdirSync(dirname(at(file)), { recursive: true });
  writeFileSync(at(file), text);
}

/** `meanwhile` is code that runs during the build. */
async function build(meanwhile = ''): Promise<string> {
  const script = `import { buildChanges } from './.ci/build-inputs.mjs';
    import { withBuildLock } from './.ci/build-lock.mjs';
    await withBuildLock(() => buildChanges(async (changed) => { console.log(...changed); ${meanwhile} }));`;
  return (await execa(process.execPath, ['--input-type=module', '--eval', script], { cwd: directory }))
    .stdout;
}

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-inputs-'));
  cpSync(join(root, '.ci'), at('.ci'), { recursive: true });
  write('package.json', '{}');
  for (const top of ['harness', 'cluster', 'checkers', 'workloads', 'reports', 'docker'])
    write(`${top}/a.ts`, 'one');
  await build();
});

afterEach(() => rmSync(directory, { recursive: true, force: true }));

it('builds restored, added and deleted sources once, and no touched file or test', async () => {
  write('cluster/a.bak', 'two');
  utimesSync(at('cluster/a.bak'), 1, 1);
  renameSync(at('cluster/a.bak'), at('cluster/a.ts'));
  write('docker/native/main.c', 'one');
  rmSync(at('reports/a.ts'));
  for (const file of ['a.ts', 'a.test.ts', 'testdata/b.ts', 'README.md']) write(`harness/${file}`, 'one');
  const builds = await Promise.all(
    [1, 2].map(() => build('await new Promise((end) => setTimeout(end, 100))')),
  );
  expect(builds.toSorted()).toEqual(['', 'cluster/a.ts docker/native/main.c reports/a.ts']);
});

it('builds again after a build was killed, even if the edit is undone', async () => {
  write('cluster/a.ts', 'two');
  await expect(build("process.kill(process.pid, 'SIGKILL')")).rejects.toThrow('SIGKILL');
  write('cluster/a.ts', 'one');
  expect(await build()).toBe('cluster/a.ts');
});

it('builds a file again that was edited during the build, even if the edit is undone', async () => {
  write('cluster/a.ts', 'two');
  await build("(await import('node:fs')).writeFileSync('cluster/a.ts', 'three')");
  write('cluster/a.ts', 'two');
  expect(await build()).toBe('cluster/a.ts');
});

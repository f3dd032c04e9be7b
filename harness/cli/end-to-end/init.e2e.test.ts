// The files that `faultline init` writes for a new adapter: each combination loads, and a test runs with them.

import { mkdir, readdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { systemFromFile } from '../../plan/user-files/system-file.ts';
import { firstObjects } from '../../templates/objects.ts';
import { repeatable, type Workplace, workplace } from './compiled-tool.fixture.ts';
import { patient } from './real-time.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

let place: Workplace;
beforeEach(async () => {
  place = await workplace();
});
afterEach(() => place[Symbol.asyncDispose]());

describe.each(Object.keys(firstObjects))('a new store of a %s', (object) => {
  const languages = ['javascript', 'python'];
  it.each(languages)('serves the calls of its workload, with clients in %s', async (language) => {
    const { exitCode, stdout } = await runIn(place.path, [
      'init',
      '--object',
      object,
      '--language',
      language,
    ]);
    expect(exitCode).toBe(0);
    expect(stdout).toMatch(/^Next: npx faultline test$/m);
    const { objects } = await systemFromFile(join(place.path, 'store.mjs'), 'local');
    expect(objects).toEqual({
      [object]: Object.keys(firstObjects[object as keyof typeof firstObjects].calls),
    });
  });
});

it('a test of the new store passes', { timeout: 300_000 }, async () => {
  expect((await runIn(place.path, ['init', '--object', 'set'])).exitCode).toBe(0);
  expect(await readdir(place.path)).toEqual(
    expect.arrayContaining(['.gitignore', 'example-node.mjs', 'faultline.config.mjs', 'store.mjs']),
  );
  const test = ['test', 'set', '--system', './store.mjs', '--nodes', '2', '--nemesis', 'none'];
  const { exitCode, stdout } = await place.start(
    ...test,
    ...repeatable,
    '--time-limit',
    '2s',
    '--rate',
    '30',
  );
  expect(stdout).toMatch(/^VALID/);
  expect(exitCode).toBe(exitCodes.valid);
});

it('writes the adapter that the manual shows first', async () => {
  await runIn(place.path, ['init']);
  const page = await readFile(new URL('../../../docs/adapters.md', import.meta.url), 'utf8');
  const [, example = 'none'] = /```js\n\/\/ store\.mjs\n(.*?)```/s.exec(page) ?? [];
  expect(await readFile(join(place.path, 'store.mjs'), 'utf8')).toContain(example);
}, 120_000);

it('without a terminal it takes the defaults, and writes no workflow', async () => {
  const { exitCode, stderr } = await place.start('init');
  expect(exitCode).toBe(0);
  expect(stderr).toContain('--object register --language javascript');
  expect((await readdir(place.path)).sort()).toEqual([
    '.gitignore',
    'example-node.mjs',
    'faultline.config.mjs',
    'store.mjs',
  ]);
  expect((await runIn(place.path, ['init'])).exitCode).toBe(exitCodes.usage);
});

it.each(['javascript', 'typescript', 'python', 'go'])(
  '%s: a rejected write is recorded as failed',
  { timeout: 300_000 },
  async (language) => {
    await linkPackages();
    const { stdout } = await runIn(place.path, ['init', '--language', language]);
    const next = /^Next: npx faultline (.*)$/m.exec(stdout)?.[1]?.split(' ') ?? [];
    // The node refuses every second write, so that no fault has to come at the right moment.
    const node = join(place.path, 'example-node.mjs');
    const refusal = `if (body.includes('"write"') && ++writes % 2 === 0) return [503, 'refused'];`;
    await writeFile(
      node,
      `let writes = 0;\n${(await readFile(node, 'utf8')).replace('if (!primary)', `${refusal} $&`)}`,
    );
    const flags = '--nodes 1 --nemesis none --time-limit 1s --rate 50';
    const { exitCode } = await place.start(...next, ...flags.split(' '), ...patient);
    expect(exitCode).toBe(exitCodes.valid);
    const history = await readFile(join(place.path, 'faultline-runs/latest/history.jsonl'), 'utf8');
    expect(history).toMatch(/"type":"fail".*"f":"write".*"code":"refused"/);
  },
);

it('writes actions and properties that hold for the example node', { timeout: 300_000 }, async () => {
  expect((await runIn(place.path, ['init', '--object', 'actions'])).stdout).toContain(
    'Next: npx faultline test',
  );
  const flags = '--nodes 1 --nemesis none --time-limit 1s --rate 30';
  expect((await place.start('test', ...flags.split(' '), ...patient)).stdout).toMatch(
    /^VALID: .*\n2 properties held/,
  );
});

it('the TypeScript adapters compile in strict mode', { timeout: 300_000 }, async () => {
  await linkPackages();
  const objects = ['register', 'queue', 'actions'];
  for (const object of objects) {
    await mkdir(join(place.path, object));
    await runIn(join(place.path, object), ['init', '--language', 'typescript', '--object', object]);
  }
  const flags = '--noEmit --strict --noUncheckedIndexedAccess --skipLibCheck --module nodenext --types node';
  const files = objects.map((object) => `${object}/store.mts`);
  const tsc = await execa('node', ['node_modules/typescript/bin/tsc', ...flags.split(' '), ...files], {
    cwd: place.path,
    reject: false,
  });
  expect([tsc.stdout, tsc.exitCode]).toEqual(['', 0]);
});

describe('the workflow', () => {
  it.each([
    ['python', 'github', '.github/workflows/faultline.yml', 'actions/setup-python'],
    ['go', 'github', '.github/workflows/faultline.yml', 'actions/setup-go'],
    ['go', 'gitlab', '.gitlab-ci.yml', 'https://go.dev/dl/'],
  ])('installs %s on %s, also when it is added later', async (language, server, path, step) => {
    await runIn(place.path, ['init', '--language', language, '--ci', server]);
    const together = await readFile(join(place.path, path), 'utf8');
    expect(together).toContain(step);
    await runIn(place.path, ['init', '--ci', server, '--force']);
    expect(await readFile(join(place.path, path), 'utf8')).toBe(together);
  });

  it.each([
    ['Cargo.toml', 'gitlab', '.gitlab-ci.yml', /rustup.*cargo build/s],
    ['pom.xml', 'gitlab', '.gitlab-ci.yml', /jdk.* maven.*mvn /s],
    ['gradlew', 'github', '.github/workflows/faultline.yml', /setup-java.*gradlew assemble/s],
  ])('installs the toolchain for %s before it builds', async (marker, server, path, steps) => {
    await writeFile(join(place.path, marker), '');
    await runIn(place.path, ['init', '--ci', server]);
    expect(await readFile(join(place.path, path), 'utf8')).toMatch(steps);
  });

  it('is written without running an unrelated store.mjs', async () => {
    await using place = await workplace();
    await writeFile(join(place.path, 'store.mjs'), 'process.exit(7);');
    expect((await place.start('init', '--ci', 'gitlab')).exitCode).toBe(0);
  });

  it('gets its own config file if the parent directory has one', async () => {
    await runIn(place.path, ['init']);
    const project = join(place.path, 'project');
    await mkdir(project);
    await runIn(project, ['init', '--ci', 'github']);
    expect(await readdir(project)).toContain('faultline.config.mjs');
  });

  it('installs Faultline in a project without a package.json', async () => {
    await runIn(place.path, ['init', '--language', 'python', '--ci', 'github']);
    const workflow = await readFile(join(place.path, '.github/workflows/faultline.yml'), 'utf8');
    const [, script = ''] = /run: \|\n((?: {10}.*\n)+)/.exec(workflow) ?? [];
    const install = (source: string) =>
      execa('bash', ['-e', '-c', script], {
        cwd: place.path,
        reject: false,
        env: { FAULTLINE_PACKAGE: source, npm_config_offline: 'true' },
      });
    expect((await install('')).stderr).toContain('FAULTLINE_PACKAGE: set this CI variable');
    await mkdir(join(place.path, 'stand-in'));
    await writeFile(
      join(place.path, 'stand-in/package.json'),
      '{"name":"faultline","version":"1.0.0","bin":"cli.js"}',
    );
    await writeFile(join(place.path, 'stand-in/cli.js'), '#!/usr/bin/env node\n');
    expect((await install('./stand-in')).exitCode).toBe(0);
    expect(await readdir(join(place.path, 'node_modules/.bin'))).toEqual(['faultline']);
  });
});

/** Makes the project look as if Faultline and TypeScript were installed. */
async function linkPackages(): Promise<void> {
  const root = fileURLToPath(new URL('../../../', import.meta.url));
  await mkdir(join(place.path, 'node_modules'));
  await symlink(root, join(place.path, 'node_modules/faultline'));
  for (const name of ['typescript', '@types'])
    await symlink(join(root, 'node_modules', name), join(place.path, 'node_modules', name));
}

// The package as a stranger gets it: packed, unpacked into an empty directory beside the packages that it declares, run and imported there.

import { existsSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { systems } from '../../cluster/systems/registry.ts';
import { courseLabs } from '../templates/course-labs.ts';
import { goExample } from '../templates/go-example.ts';
import { linksOf, readDetailPages, readPage, root } from './documents.fixture.ts';
import { importedPackages } from './imported-packages.fixture.ts';
import { installPackage, installTimeoutMs } from './package.fixture.ts';

/** Built where there is a C compiler. */
const binaries = ['.', 'arm64'].flatMap((architecture) => [
  join('dist/harness/simulator', architecture, 'faultline-simulator'),
  join('dist/harness/core/clock-skew', architecture, 'faultline-clock'),
  join('dist/docker/capture', architecture, 'faultline-capture'),
]);

describe('the packed package', () => {
  let directory: string;
  let paths: readonly string[];
  let bin: string;

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'faultline-package-'));
    await writeFile(join(directory, 'package.json'), '{"name":"stranger","private":true,"type":"module"}');
    ({ paths, bin } = await installPackage(directory));
  }, installTimeoutMs);

  afterAll(() => rm(directory, { recursive: true, force: true }));

  it('has the sources and documents that users need, and no tests or benchmarks', async () => {
    // The C sources are there for machines on which the binaries have to be built.
    const isCSource = (path: string) => /\/native\/(?!testdata).*\.[chS]$/.test(path);
    expect(paths).toContain('harness/core/clock-skew/native/stub-arm64.S');
    expect(paths).toContain('docker/capture/native/main.c');
    expect(paths).toContain('dist/harness/simulator/sources/main.c');
    const files = paths.filter((path) => !isCSource(path));
    expect(files).toContain('dist/harness/cli/main.js');
    expect(files).toEqual(expect.arrayContaining(binaries.filter((path) => existsSync(join(root, path)))));
    expect(files).toContain('README.md');
    expect(files).toContain('LICENSE');
    const notForUsers = /\.(?:test|fixture)\.|testdata|\/bench\/|^harness\/(?!templates\/)|^\.ci/;
    const details = readDetailPages().map(({ path }) => path);
    expect(files).toEqual(expect.arrayContaining(details));
    expect(files.filter((file) => notForUsers.test(file) && !details.includes(file))).toEqual([]);
  });

  it('has no file that the tools of the project around it would compile or run', () => {
    const ofOtherTools =
      /\.(?:go|rs|java|kt|scala|cs|csproj)$|(?:^|\/)(?:go\.(?:mod|work)|Cargo\.toml|pom\.xml|conftest\.py|test_[^/]*\.py|tsconfig\.json)$|_test\.py$/;
    expect(paths.filter((path) => ofOtherTools.test(path))).toEqual([]);
  });

  it('has every file that its documents link to', () => {
    const documents = paths.filter((path) => path.endsWith('.md') && !path.startsWith('dist/'));
    const targets = documents.flatMap((path) =>
      linksOf(readPage(path))
        .filter((link) => !link.startsWith('#'))
        .map((link) => join(dirname(path), link.replace(/#.*/, ''))),
    );
    expect(targets).toContain('checkers/raft/README.md');
    expect(targets.filter((target) => !paths.includes(target))).toEqual([]);
  });

  it('has a command that runs', async () => {
    expect(await readFile(bin, 'utf8')).toMatch(/^#!\/usr\/bin\/env node\n/);
    const { stdout } = await execa('node', [bin, 'list'], { cwd: directory });
    expect(stdout).toContain('stale-read');
    expect(stdout).toContain('register');
  });

  it.runIf(process.platform === 'linux')(
    'runs a classic scenario by its name on a simulated store',
    async () => {
      const project = join(directory, 'classic');
      await cp(join(root, 'harness/bench/raft-rules/testdata'), project, { recursive: true });
      const line =
        'test deposed-leader --system ./store.mjs --env sim --nodes 3 --rate 20 --seed 1 --without rerun';
      const options = { cwd: project, env: { RAFT_BUG: 'local-reads' }, reject: false };
      const { stdout, stderr } = await execa('node', [bin, ...line.split(' ')], options);
      expect(stdout, stderr).toMatch(/^INVALID: stale read on key x/);
    },
  );

  it('leaves out modules that are only needed in the bundles', () => {
    const shipped = (file: string) => existsSync(join(directory, 'node_modules/faultline/dist', file));
    const loadedByPath = ['checkers/linearizability/threads/check-thread.js', 'bundle/reaper.js'];
    expect(loadedByPath.filter(shipped)).toEqual(loadedByPath);
    expect(['harness/cli/test-command.js', 'harness/cli/test-command.d.ts'].filter(shipped)).toEqual([]);
  });

  it("tests the example store that init writes, and writes the run's report", async () => {
    const faultline = (line: string) =>
      execa('node', [bin, ...line.split(' ')], { cwd: directory, reject: false });
    expect((await faultline('init')).exitCode).toBe(0);
    const { stdout, stderr } = await faultline(
      'test register --system ./store.mjs --nodes 1 --nemesis none --time-limit 3s',
    );
    // A busy machine may complete too few operations for a valid verdict.
    expect(stdout).toMatch(/^(?:VALID|UNKNOWN): /);
    expect(stderr).not.toMatch(/cannot find|ENOENT/i);
    expect(await readFile(join(directory, 'faultline-runs/latest/report.html'), 'utf8')).toContain('<script');
  });

  // Variants of a system share its file.
  const adapters = new Map(systems.flatMap(({ file, name }) => (file === undefined ? [] : [[file, name]])));

  it.each([...adapters.values()])('init %s writes an adapter that loads', async (name) => {
    const cwd = await mkdtemp(join(directory, 'init-'));
    await execa('node', [bin, 'init', name], { cwd });
    const script = `console.log(typeof (await import('./${name}.mjs')).default.start)`;
    const { stdout } = await execa('node', ['--input-type=module', '--eval', script], { cwd });
    expect(stdout).toBe('function');
  });

  it.each([
    goExample,
    ...courseLabs,
    ...['javascript', 'typescript', 'python', 'go'].map((language) => `--language ${language} --ci github`),
  ])('init %s finds its templates', async (args) => {
    const cwd = await mkdtemp(join(directory, 'init-'));
    await writeFile(join(cwd, 'go.mod'), 'module 6.5840\n');
    for (const lab of ['raft1', 'kvraft1', 'shardkv1']) await mkdir(join(cwd, lab));
    const { stdout } = await execa('node', [bin, 'init', ...args.split(' ')], { cwd });
    expect(stdout).toMatch(/^Written: \S*store\.m[jt]s$/m);
  });

  it('has a library entry that checks a history', async () => {
    await writeFile(
      join(directory, 'check.js'),
      `import { budget, casRegister, check, History } from 'faultline';
       const ops = [
         { time: 0, type: 'invoke', process: 0, f: 'write', key: 'k', value: 1 },
         { time: 1, type: 'ok', process: 0, f: 'write', key: 'k', value: 1 },
         { time: 2, type: 'invoke', process: 1, f: 'read', key: 'k' },
         { time: 3, type: 'ok', process: 1, f: 'read', key: 'k' },
       ];
       const result = await check(History.of(ops), casRegister(), budget({ timeMs: 10_000 }));
       process.stdout.write(result.validity);`,
    );
    const { stdout } = await execa('node', ['check.js'], { cwd: directory });
    expect(stdout).toBe('invalid');
  });

  it('has an entry that checks without a dependency, and loads little', async () => {
    await writeFile(
      join(directory, 'loaded.js'),
      `import { writeSync } from 'node:fs';
       import { register } from 'node:module';
       const hook = \`import { writeSync } from 'node:fs';
         export async function load(url, context, next) {
           writeSync(1, url + '\\\\n');
           return next(url, context);
         }\`;
       register('data:text/javascript,' + encodeURIComponent(hook));
       const { assertLinearizable, budget, check, History, register: model } = await import('faultline/checker');
       writeSync(1, '---');
       const ops = [{ time: 0, type: 'invoke', process: 0, f: 'write', key: 'k', value: 1 }, { time: 1, type: 'ok', process: 0, f: 'write', key: 'k', value: 1 }];
       assertLinearizable(await check(History.of(ops), model(), budget({ timeMs: 10_000 })));`,
    );
    const { stdout } = await execa('node', ['loaded.js'], { cwd: directory });
    const [entry = ''] = stdout.split('---');
    const modules = entry.split('\n').filter((url) => url.startsWith('file:'));
    expect(modules.filter((url) => !url.includes('/node_modules/faultline/dist/'))).toEqual([]);
    const bytes = await Promise.all(modules.map(async (url) => (await stat(new URL(url))).size));
    const sum = bytes.reduce((total, size) => total + size, 0);
    expect(sum).toBeGreaterThan(50_000);
    expect(sum).toBeLessThan(300_000);
    expect(stdout).not.toMatch(/node_modules\/(?!faultline\/)/);
  });

  it('has models that worker threads can make again', async () => {
    await writeFile(
      join(directory, 'models.js'),
      `import * as checker from 'faultline/checker';
       for (const name of ['casRegister', 'counter', 'fencedLock', 'list', 'mapModel', 'mutex', 'queue', 'register', 'set', 'stack']) {
         const { module, make } = checker[name]().type.source;
         const again = (await import(module))[make.name]?.();
         if (again?.name !== checker[name]().name) process.stdout.write(name + ': ' + make.name + ' is not in ' + module);
       }`,
    );
    expect((await execa('node', ['models.js'], { cwd: directory })).stdout).toBe('');
  });

  it("has types: a stranger's strict program compiles, and a wrong one does not", async () => {
    const program = (rate: string) => `
      import { defineConfig, run, type TestConfig } from 'faultline';
      const config: TestConfig = defineConfig({ workload: 'register', nodes: 3, nemesis: ['partition'], timeLimitMs: 1000, rate: ${rate} });
      export const started = () => run(config);`;
    await writeFile(join(directory, 'good.ts'), program('100'));
    await writeFile(join(directory, 'bad.ts'), program("'fast'"));
    const compile = (file: string) =>
      execa(
        'node',
        [
          join(root, 'node_modules/typescript/bin/tsc'),
          '--noEmit',
          '--strict',
          '--skipLibCheck',
          '--module',
          'nodenext',
          '--target',
          'es2023',
          '--types',
          'node',
          '--typeRoots',
          join(root, 'node_modules/@types'),
          file,
        ],
        { cwd: directory, reject: false },
      );
    const [good, bad] = await Promise.all([compile('good.ts'), compile('bad.ts')]);
    expect(good.stdout).toBe('');
    expect(good.exitCode).toBe(0);
    expect(bad.stdout).toContain("Type 'string' is not assignable to type 'number'");
  }, 60_000);

  const readInstalled = (path: string) => readFile(join(directory, 'node_modules/faultline', path), 'utf8');

  it('depends on exactly the packages that its modules, templates and type declarations import', async () => {
    const { dependencies } = JSON.parse(await readInstalled('package.json'));
    const imported = new Set<string>();
    for (const path of paths.filter((each) => /^(?!docs\/).*\.[cm]?[jt]s$/.test(each)))
      for (const name of importedPackages(path, await readInstalled(path))) imported.add(name);
    // Bundled libraries try to load the last two, and work without them.
    const notNeeded = ['faultline', 'vitest', 'source-map-support', 'supports-color'];
    const others = [...imported].filter((name) => !notNeeded.includes(name));
    expect(others.toSorted()).toEqual(Object.keys(dependencies));
  }, 120_000);

  it('adds at most 12 packages to a project', async () => {
    const lock = JSON.parse(await readFile(join(root, 'package-lock.json'), 'utf8'));
    const packages = Object.values<{ readonly dev?: boolean }>(lock.packages);
    expect(packages.filter(({ dev }) => dev !== true).length).toBeLessThanOrEqual(12);
  });

  it('has the licenses of the packages that it bundles, and bundles none of its dependencies', async () => {
    const { dependencies } = JSON.parse(await readInstalled('package.json'));
    const licenses = await readInstalled('dist/bundle/LICENSES.txt');
    const isBundled = (name: string) => new RegExp(`^${name}: `, 'm').test(licenses);
    const bundled = ['csv-parse', 'dockerode', 'execa', 'fflate', 'tar', 'undici', 'valibot', 'yargs'];
    expect(bundled.filter(isBundled)).toEqual(bundled);
    expect(Object.keys(dependencies).filter(isBundled)).toEqual([]);
  });

  it('has the licenses of the C libraries in its binaries', async () => {
    expect(await readInstalled('licenses/LGPL-2.1.txt')).toContain('GNU LESSER GENERAL PUBLIC LICENSE');
    expect(await readInstalled('licenses/musl.txt')).toContain('Permission is hereby granted');
  });

  it('has the license of a bundled package that keeps it in its README', async () => {
    expect(await readInstalled('dist/vendor/wires/LICENSES.txt')).toMatch(/^hpack\.js: .*\s+Copyright /m);
  });

  it('names its license', async () => {
    const manifest = await readFile(join(directory, 'node_modules/faultline/package.json'), 'utf8');
    expect(JSON.parse(manifest)).toMatchObject({ license: 'MIT' });
  });
});

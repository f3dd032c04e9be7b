// The package as a stranger gets it: packed, unpacked into an empty directory beside the packages that it declares, run and imported there.

import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

const root = fileURLToPath(new URL('..', import.meta.url));
/** Built where there is a C compiler. */
const machines = 'dist/harness/environments/simulator/faultline-simulator';

interface Manifest {
  readonly license: string;
  readonly bin: { readonly faultline: string };
  readonly dependencies: Readonly<Record<string, string>>;
  readonly optionalDependencies: Readonly<Record<string, string>>;
}

describe('the packed package', () => {
  let directory: string;
  let manifest: Manifest;

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'faultline-package-'));
    const { stdout } = await execa(
      'npm',
      ['pack', '--json', '--ignore-scripts', '--pack-destination', directory],
      { cwd: root },
    );
    const packed = JSON.parse(stdout) as { filename: string; files: { path: string }[] }[];
    const paths = packed[0]?.files.map((file) => file.path) ?? [];
    // The C sources are there for machines on which the binaries have to be built.
    const isCSource = (path: string) => /\/native\/(?!testdata).*\.[chS]$/.test(path);
    expect(paths).toContain('harness/core/clock-skew/native/stub.S');
    expect(paths).toContain('dist/harness/environments/simulator/sources/main.c');
    const files = paths.filter((path) => !isCSource(path));
    expect(files).toContain('dist/harness/cli/main.js');
    if (existsSync(join(root, machines))) expect(files).toContain(machines);
    expect(files).toContain('README.md');
    expect(files).toContain('LICENSE');
    const readme = await readFile(join(root, 'README.md'), 'utf8');
    const links = [...readme.matchAll(/\]\(([\w./-]+)\)/g)].map(([, link]) => link);
    expect(files).toEqual(expect.arrayContaining(links));
    expect(files.filter((file) => /\.test\.|testdata|^harness\/(?!templates\/)|^\.ci/.test(file))).toEqual(
      [],
    );
    await writeFile(join(directory, 'package.json'), '{"name":"stranger","private":true,"type":"module"}');
    const installed = join(directory, 'node_modules/faultline');
    await mkdir(installed, { recursive: true });
    await execa('tar', ['-xzf', packed[0]?.filename ?? '', '-C', installed, '--strip-components=1'], {
      cwd: directory,
    });
    manifest = JSON.parse(await readFile(join(installed, 'package.json'), 'utf8')) as Manifest;
    for (const name of Object.keys({ ...manifest.dependencies, ...manifest.optionalDependencies })) {
      const link = join(directory, 'node_modules', name);
      await mkdir(dirname(link), { recursive: true });
      await symlink(join(root, 'node_modules', name), link);
    }
  });

  afterAll(() => rm(directory, { recursive: true, force: true }));

  it('has a command that runs', async () => {
    const program = join(directory, 'node_modules/faultline', manifest.bin.faultline);
    expect(await readFile(program, 'utf8')).toMatch(/^#!\/usr\/bin\/env node\n/);
    const { stdout } = await execa('node', [program, 'list'], { cwd: directory });
    expect(stdout).toContain('stale-read');
    expect(stdout).toContain('register');
  });

  it('leaves out modules that are only needed in the bundles', () => {
    const shipped = (file: string) => existsSync(join(directory, 'node_modules/faultline/dist', file));
    const loadedByPath = ['checkers/linearizability/threads/check-thread.js', 'docker/reaper/main.js'];
    expect(loadedByPath.filter(shipped)).toEqual(loadedByPath);
    expect(['harness/cli/test-command.js', 'harness/cli/test-command.d.ts'].filter(shipped)).toEqual([]);
  });

  it("tests the example store that init writes, and writes the run's report", async () => {
    const bin = join(directory, 'node_modules/faultline', manifest.bin.faultline);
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

  it('names its license', () => {
    expect(manifest.license).toBe('MIT');
  });
});

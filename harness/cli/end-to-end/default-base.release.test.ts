// Docker tests on what users get: the installed package, and a base image with only the packages of the official one.

import { mkdir, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { ensureBase } from '../../../docker/images/base-image.ts';
import { helperImage } from '../../../docker/images/helper-image.fixture.ts';
import { callsOf, readPage, root } from '../../repository/documents.fixture.ts';
import { installPackage, installTimeoutMs } from '../../repository/package.fixture.ts';
import { workplace } from './compiled-tool.fixture.ts';
import { patient } from './real-time.fixture.ts';

const readmeTest = callsOf(readPage('README.md')).find((argv) => argv.includes('docker')) ?? [];
const isNative = (path: string) => /^faultline-(?:clock|capture|simulator)$/.test(basename(path));

await describeDocker('the default base image', (engine) => {
  beforeAll(() => helperImage(engine).then(() => undefined), installTimeoutMs);

  it.each([12, 13] as const)('has the packages of the official slim image of Debian %i', async (debian) => {
    const { name } = await ensureBase(engine, {
      debian,
      note: () => {},
      signal: new AbortController().signal,
    });
    const list = ['dpkg-query', '--show', '--showformat', `\${Package}\n`];
    const { stdout } = await execa('docker', ['run', '--rm', '--network', 'none', name, ...list], {
      lines: true,
    });
    const official = JSON.parse(
      await readFile(join(root, 'docker/images/testdata/slim-packages.json'), 'utf8'),
    );
    // The Node.js image adds it to Debian's if that version of Node.js needs it.
    expect(stdout.filter((each) => each !== 'libatomic1')).toEqual(official[debian].split(' '));
  });

  it.concurrent.each([
    ['as it is packed', true],
    ['without its native binaries, and without a compiler', false],
  ])("runs the README's test from the package %s", { timeout: installTimeoutMs }, async (_, hasBinaries) => {
    await using place = await workplace();
    const { bin, paths } = await installPackage(place.path);
    const installed = join(place.path, 'node_modules/faultline');
    const binaries = paths.filter(isNative);
    expect(binaries).not.toEqual([]);
    if (!hasBinaries) for (const path of binaries) await rm(join(installed, path));
    const PATH = join(place.path, 'bin');
    await mkdir(PATH);
    await symlink(process.execPath, join(PATH, 'node'));

    const argv = [bin, ...readmeTest, '--rate', '30', ...patient];
    const { stdout, all } = await execa(process.execPath, argv, {
      cwd: place.path,
      env: { PATH },
      all: true,
      reject: false,
    });
    expect(stdout.replaceAll('\n', ' '), all).toMatch(
      /^VALID: .* under \d+ partitions?, \d+ kills? and \d+ clock faults?/,
    );
    expect((await readdir(installed, { recursive: true })).some(isNative)).toBe(hasBinaries);
  });

  it("keeps this machine's Node.js for an adapter with packages", { timeout: installTimeoutMs }, async () => {
    await using place = await workplace();
    await place.start('init');
    const adapter = `import store from './store.mjs';
      export default { ...store, packages: ['libstdc++6'], version: ['node', '--version'] };`;
    await writeFile(join(place.path, 'with-package.mjs'), adapter);
    const flags =
      '--system ./with-package.mjs --env docker --nodes 1 --nemesis none --time-limit 1s --rate 30';
    const { stdout, stderr } = await place.start('test', 'register', ...flags.split(' '), ...patient);
    expect(stdout, stderr).toMatch(/^VALID/);
    const run = await readFile(join(place.path, 'faultline-runs/latest/run.json'), 'utf8');
    expect(run).toContain('faultline/libstdc-6:');
    expect(JSON.parse(run).versions['my-store']).toContain(`v${Number.parseInt(process.versions.node, 10)}.`);
  });
});

// Versions of Node.js that lack what Faultline uses are refused in one line, whatever would fail on them first.

import { readFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { minNodeMajor, nodeVersionError, supportedNodesText } from './node-version.ts';
import { scriptPath } from './process/script-path.ts';

/** Run before the program: it sees this version, and no export that newer versions added. */
const asOldNode = (version: string): readonly string[] => [
  '--import',
  `data:text/javascript,Object.defineProperty(process,'versions',{value:{...process.versions,node:'${version}'}})`,
];

const root = new URL('../../', import.meta.url);
const read = (name: string): string => readFileSync(new URL(name, root), 'utf8');

interface Manifest {
  readonly engines?: { readonly node?: string };
}

/** The packages in the lock file, this one included, whose `engines` exclude the version. */
async function packagesRefusing(version: string): Promise<readonly string[]> {
  const engines = ':attr(engines, [node])';
  const query = `${engines}:not(:semver(${version}, ${engines}))`;
  const { stdout } = await execa('npm', ['query', '--package-lock-only', query], {
    cwd: fileURLToPath(root),
  });
  return (JSON.parse(stdout) as { readonly name: string }[]).map(({ name }) => name);
}

describe('the supported versions of Node.js', () => {
  it.each(['26.0.0', '26.15.1', '30.1.0'])('%s is supported', (version) => {
    expect(nodeVersionError(version)).toBeUndefined();
  });

  it.each(['8.17.0', '20.20.2', '24.11.0', '25.9.0'])('%s is refused', (version) => {
    expect(nodeVersionError(version)).toBe(`this is Node.js ${version}; Faultline needs Node.js 26 or newer`);
  });

  it('are those that package.json and its lock file state', () => {
    const { packages } = JSON.parse(read('package-lock.json')) as { packages: Record<string, Manifest> };
    const manifests = [JSON.parse(read('package.json')) as Manifest, packages['']];
    expect(manifests.map((each) => each?.engines?.node)).toEqual(Array(2).fill(`>=${minNodeMajor}`));
  });

  // npm silently leaves out an optional package, such as a native binding, on a version outside its `engines`.
  it('are supported by every package in the lock file', async () => {
    const [supported, tooOld] = await Promise.all([`${minNodeMajor}.0.0`, '22.11.0'].map(packagesRefusing));
    // npm installs Rolldown's WebAssembly build only on request.
    const onRequest = ['@rolldown/binding-wasm32-wasi', '@napi-rs/wasm-runtime'];
    expect(supported?.filter((name) => !onRequest.includes(name))).toEqual([]);
    expect(tooOld).toEqual(expect.arrayContaining(['faultline', 'rolldown']));
  });

  it.each([
    'README.md',
    'CONTRIBUTING.md',
    'docs/getting-started.md',
    'docs/reference/platforms.md',
    '.ci/run',
  ])('are those that %s names', (file) => {
    expect(read(file)).toContain(supportedNodesText);
  });

  it('the command line reports the version in one line and exits with 254, not 1', async () => {
    const { stdout, stderr, exitCode } = await execa(
      process.execPath,
      [...asOldNode('18.20.4'), scriptPath('harness/cli/main.ts'), 'check', 'missing'],
      { reject: false },
    );
    expect({ stdout, stderr, exitCode }).toEqual({
      stdout: '',
      stderr: expect.stringMatching(/^faultline: this is Node\.js 18\.20\.4; Faultline needs [^\n]*$/u),
      exitCode: 254,
    });
  });

  it('so does the library entry point', async () => {
    const entry = pathToFileURL(scriptPath('bundle/library.js')).href;
    const { stderr } = await execa(
      process.execPath,
      [...asOldNode('24.11.0'), '--input-type=module', '--eval', `await import('${entry}')`],
      { reject: false },
    );
    expect(stderr).toContain('Error: faultline: this is Node.js 24.11.0; Faultline needs');
  });

  it('the library entry point checks the version before evaluating anything else', () => {
    const entry = readFileSync(new URL('../library.ts', import.meta.url), 'utf8');
    expect(/^(?:im|ex)port .*/mu.exec(entry)?.[0]).toBe("import './core/require-node.ts';");
  });
});

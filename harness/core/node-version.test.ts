// Versions of Node.js that lack what Faultline uses are refused in one line, whatever would fail on them first.

import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { nodeVersionError, supportedNodes } from './node-version.ts';
import { scriptPath } from './process/script-path.ts';

/** Run before the program: it sees this version, and no export that newer versions added. */
const asOldNode = (version: string): readonly string[] => [
  '--import',
  `data:text/javascript,Object.defineProperty(process,'versions',{value:{...process.versions,node:'${version}'}})`,
];

describe('the supported versions of Node.js', () => {
  it.each(['20.19.0', '20.20.2', '22.2.0', '22.12.0', '23.0.0', '24.0.0', '30.1.0'])(
    '%s is supported',
    (version) => {
      expect(nodeVersionError(version)).toBeUndefined();
    },
  );

  it.each(['16.20.2', '18.20.4', '20.0.0', '20.18.3', '21.7.3', '22.0.0', '22.1.0'])(
    '%s is refused',
    (version) => {
      expect(nodeVersionError(version)).toBe(
        `this is Node.js ${version}; Faultline needs Node.js 20.19 or newer (except 21, 22.0 and 22.1)`,
      );
    },
  );

  it('are those that package.json and its lock file state', () => {
    const read = (name: string): { readonly engines: { readonly node: string } } =>
      JSON.parse(readFileSync(new URL(`../../${name}`, import.meta.url), 'utf8')) as never;
    const lock = read('package-lock.json') as unknown as {
      packages: Record<string, ReturnType<typeof read>>;
    };
    expect([read('package.json'), lock.packages['']].map((each) => each?.engines.node)).toEqual([
      supportedNodes,
      supportedNodes,
    ]);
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
      [...asOldNode('21.7.3'), '--input-type=module', '--eval', `await import('${entry}')`],
      { reject: false },
    );
    expect(stderr).toContain('Error: faultline: this is Node.js 21.7.3; Faultline needs');
  });

  it('the library entry point checks the version before evaluating anything else', () => {
    const entry = readFileSync(new URL('../library.ts', import.meta.url), 'utf8');
    expect(/^(?:im|ex)port .*/mu.exec(entry)?.[0]).toBe("import './core/require-node.ts';");
  });
});

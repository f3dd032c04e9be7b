import { expect, it } from 'vitest';
import { ciServers, workflowFile } from './ci-files.ts';
import { detectPackageManager } from './package-managers.ts';

it.each([
  [{}, 'npm'],
  [{ 'package-lock.json': '{}' }, 'npm'],
  [{ 'pnpm-lock.yaml': '' }, 'pnpm'],
  [{ 'pnpm-workspace.yaml': '' }, 'pnpm'],
  [{ 'yarn.lock': '__metadata:\n' }, 'yarn'],
  [{ 'yarn.lock': '# yarn lockfile v1\n' }, 'yarn-classic'],
  [{ 'bun.lock': '' }, 'bun'],
  [{ 'package.json': '{ "packageManager": "yarn@1.22.22" }' }, 'yarn-classic'],
  [{ 'package.json': '{ "packageManager": "pnpm@10.1.0" }', 'package-lock.json': '{}' }, 'pnpm'],
])('a project with %j uses %s', (files: Record<string, string>, expected) => {
  expect(detectPackageManager((file) => files[file])).toBe(expected);
});

it.each([
  ['npm', 'npm ci', '--allow-git=all --allow-remote=all "', 'node_modules/.bin/faultline gate'],
  ['pnpm', 'pnpm install --frozen-lockfile', 'pnpm add --save-dev', 'node_modules/.bin/faultline gate'],
  ['yarn', 'yarn install --immutable', 'yarn add --dev faultline@"', 'yarn faultline gate'],
  ['yarn-classic', 'yarn install --frozen-lockfile', 'yarn add --dev', 'node_modules/.bin/faultline gate'],
  ['bun', 'bun install --frozen-lockfile', 'bun add --dev', 'node_modules/.bin/faultline gate'],
] as const)('the workflows of a project that uses %s run "%s"', (packageManager, install, add, gate) => {
  for (const server of ciServers) {
    const [locked = '', unlocked = ''] = [true, false].map(
      (locksFaultline) =>
        workflowFile(server, { toolchains: [], build: undefined, packageManager, locksFaultline }).text,
    );
    for (const command of [install, gate]) expect(locked).toContain(command);
    expect(locked).not.toContain('FAULTLINE_PACKAGE');
    for (const command of [install, add, gate]) expect(unlocked).toContain(command);
    if (packageManager !== 'npm') expect(locked + unlocked).not.toMatch(/\bnpm (?!install --global)/);
  }
});

// The store files in the manual, copied and run as a reader would.

import { execFileSync } from 'node:child_process';
import { readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { workplace } from './compiled-tool.fixture.ts';

const root = fileURLToPath(new URL('../../../', import.meta.url));

const lacking = [
  ['redis-server', '--version'],
  ['openssl', 'version'],
].flatMap(([program = '', flag = '']) => {
  try {
    execFileSync(program, [flag], { stdio: 'ignore' });
    return [];
  } catch {
    return [program];
  }
});
if (lacking.length > 0) process.stderr.write(`skipped: documented stores need ${lacking.join(' and ')}\n`);

test.skipIf(lacking.length > 0).each([
  ['docs/adapters.md', 'redis-store.mjs'],
  ['docs/tls-and-passwords.md', 'redis-tls.mjs'],
])(
  '%s: %s connects a store',
  async (page, file) => {
    const text = await readFile(join(root, page), 'utf8');
    const [, code = ''] = new RegExp(`\`\`\`js\n(// ${file}\n.*?)\`\`\``, 's').exec(text) ?? [];
    await using place = await workplace();
    await symlink(join(root, 'node_modules'), join(place.path, 'node_modules'));
    await writeFile(join(place.path, file), code);
    const flags = ['--nodes', '1', '--nemesis', 'none', '--time-limit', '1s', '--warm-up', '0s'];
    const { stdout, exitCode } = await place.start('test', 'register', '--system', file, ...flags);
    expect(stdout).toMatch(/^VALID: linearizable/);
    expect(exitCode).toBe(0);
  },
  300_000,
);

// npm runs this after `npm ci` and before packing. It also runs it for `npx faultline` in this directory. In that case an existing
// build is reused, because another run may be using it and the command should start immediately.

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';

/** The build writes this file after all TypeScript has compiled. */
const lastBuilt = join('dist', 'reports', 'client.js');

if (process.env.npm_command !== 'exec' || !existsSync(lastBuilt)) {
  removeOutputsWithoutSource();
  const { status } = spawnSync('npm run build', { shell: true, stdio: 'inherit' });
  process.exitCode = status ?? 1;
}

/** Removes only stale files, because emptying `dist` would break runs in progress. */
function removeOutputsWithoutSource() {
  if (!existsSync('dist')) return;
  for (const file of readdirSync('dist', { recursive: true })) {
    const source = file.replace(/(?:\.d\.ts|\.js)$/, '.ts');
    const path = join('dist', file);
    if (source !== file && path !== lastBuilt && !existsSync(source)) rmSync(path);
  }
}

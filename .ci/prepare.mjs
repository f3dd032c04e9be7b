// npm runs this after `npm ci`, before packing, for an installation from git, and for `npx faultline` in this directory.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const { npm_command: command, INIT_CWD: startedIn = '' } = process.env;

function buildFlags() {
  if (command === 'pack' || command === 'publish') return ['--cross'];
  // An installation from git starts in the user's project, which may be deployed without a compiler.
  return startedIn.startsWith(process.cwd()) ? ['--lazy'] : [];
}

// Once the command exists, it keeps the build up to date itself.
if (command !== 'exec' || !existsSync('dist/inputs.stamp')) {
  const { status } = spawnSync(process.execPath, ['.ci/build.mjs', '--types', ...buildFlags()], {
    stdio: 'inherit',
  });
  process.exitCode = status ?? 3;
}

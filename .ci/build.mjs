// Builds what is out of date in `dist`.
//
//   --types  also writes the type declarations
//   --cross  also compiles the native binaries for other architectures
//   --lazy   leaves the simulator to be compiled on first use

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { buildChanges } from './build-inputs.mjs';
import { withBuildLock } from './build-lock.mjs';
import { updateNativeSources } from './native-sources.mjs';
import { dist, writeFile } from './project.mjs';

const typesStamp = join(dist, 'types.stamp');

const remedies = {
  ERR_MODULE_NOT_FOUND: 'If a package is missing, run `npm ci` in the checkout.',
  EACCES: "Run `npm run build` as the checkout's owner.",
  EROFS: 'Run `npm run build` where the checkout is writable.',
};

async function build() {
  await buildChanges(async (changed) => {
    rmSync(typesStamp, { force: true });
    const { buildModules } = await import('./build-modules.mjs');
    await buildModules(changed);
    updateNativeSources(changed);
  });
  if (process.argv.includes('--types') && !existsSync(typesStamp)) {
    await import('./declarations.mjs');
    writeFile(typesStamp, '');
  }
}

try {
  await withBuildLock(build);
  await import('../dist/harness/core/clock-skew/build-binary.js');
  await import('../dist/docker/capture/build-binary.js');
  await import('../dist/harness/simulator/native/build-binary.js');
} catch (error) {
  // The build loads some of the modules. If one of them throws, only the stack says which.
  const isDiagnostic = error.code !== undefined || error.errors !== undefined;
  const lines = [
    stripVTControlCharacters(isDiagnostic ? error.message : error.stack).trim(),
    remedies[error.code],
  ];
  process.stderr.write(`${lines.filter(Boolean).join('\n')}\n`);
  // npm passes this on as the exit code of a command, for which 1 means a violation.
  process.exitCode = 3;
}

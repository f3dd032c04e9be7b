// `npm run gate`: runs `faultline gate` with gate.config.mjs, and with any further flags.

import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildIfStale } from './build-if-stale.mjs';
import { dist, root } from './project.mjs';

const flags = process.argv.slice(2);

function refuse(reason) {
  process.stderr.write(`${reason}\n`);
  // The exit code of a harness failure.
  process.exit(3);
}

await buildIfStale().catch(({ message }) => refuse(message));

// Without an engine, the gate would fuzz for minutes, and could not pass.
if (!flags.some((flag) => /^--(?:env|dry-run|help|resume)\b/.test(flag))) {
  const { openEngine } = await import('../dist/harness/doctor/engine-checks.js');
  const engine = await openEngine();
  if (typeof engine === 'string')
    refuse(
      `The gate needs Docker: ${engine}\nTo run the rest, with its tests in the simulator: npm run gate -- --env sim`,
    );
}

const main = join(dist, 'harness/cli/main.js');
const config = relative('.', join(root, '.ci/gate.config.mjs'));
process.argv = [process.execPath, main, 'gate', '--config', config, ...flags];
await import(pathToFileURL(main).href);

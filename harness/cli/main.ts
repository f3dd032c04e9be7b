#!/usr/bin/env node
// The command's entry point. It imports only what every Node.js version can load, so that an old version or a broken
// installation gets a one-line error, and never exit code 1, which means a violation.

import { nodeVersionError } from '../core/node-version.ts';
import { exitCodes } from '../run/exit-codes.ts';

const complaint = nodeVersionError(process.versions.node);
if (complaint === undefined) {
  // The build makes it from harness/cli/command-line.ts.
  import(new URL('../../bundle/command-line.js', import.meta.url).href).catch((error: Error) => {
    process.stderr.write(`faultline: cannot be loaded: ${error.message}\n`);
    process.exitCode = exitCodes.bug;
  });
} else {
  process.stderr.write(`faultline: ${complaint}\n`);
  process.exitCode = exitCodes.usage;
}

#!/usr/bin/env node
// The command's entry point. It imports only what every Node.js version can load, so that an old version or a broken
// installation gets a one-line error, and never exit code 1, which means a violation.

import { fileURLToPath } from 'node:url';
import { updateBuild } from '../core/checkout-build.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { nodeVersionError } from '../core/node-version.ts';
import { firstLineVariable } from './container/first-line-variable.ts';

function fail(message: string, exitCode: number): void {
  process.stderr.write(`faultline: ${message}\n`);
  process.exitCode = exitCode;
}

async function start(): Promise<void> {
  const complaint = nodeVersionError(process.versions.node);
  if (complaint !== undefined) return fail(complaint, exitCodes.usage);
  try {
    // A command that moved itself into a container has already done this outside.
    if (process.env[firstLineVariable] === undefined)
      await updateBuild(fileURLToPath(new URL('../../..', import.meta.url)));
  } catch (error) {
    return fail((error as Error).message, exitCodes.harnessFailure);
  }
  // The build makes it from harness/cli/command-line.ts.
  await import(new URL('../../bundle/command-line.js', import.meta.url).href);
}

// If the reader of stderr leaves early, the command continues, and its exit code still counts.
process.stderr.on('error', () => {});
start().catch((error: Error) => fail(`cannot be loaded: ${error.message}`, exitCodes.bug));

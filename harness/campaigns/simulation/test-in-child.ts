// Simulates a store for the library. The test runs as `faultline test`, which finds a simulator here or in a container.

import { createInterface } from 'node:readline';
import { execa } from 'execa';
import type { RunOptions } from '../../api/run.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { EnvironmentError, UsageError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { loaderFlags } from '../../core/process/project-loader.ts';
import { childCommandPath } from '../../core/process/script-path.ts';
import { runNameVariable } from '../../core/run-name.ts';
import { parseSavedConfig } from '../../plan/config/saved-config.ts';
import type { TestConfig } from '../../plan/config/test-config.ts';
import { toArgv } from '../../plan/flags/config-command.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { printedResults } from '../runner/printed-results.ts';
import { checkSimulation } from './simulate-store.ts';

const errorPrefix = 'faultline: ';

/** Throws UsageError, and EnvironmentError if the command has left no run. */
export async function testInChild(
  config: TestConfig,
  plan: TestPlan,
  { observer, signal }: RunOptions,
): Promise<{ readonly run: TestRun; readonly folder: string }> {
  refuseObjects(config);
  const argv = [...toArgv(parseSavedConfig(plan.summary.config)), `--out=${plan.directory}`, '--json'];
  observer?.stage?.('simulation');
  const child = execa(process.execPath, [...loaderFlags(), childCommandPath(), ...argv], {
    env: { [runNameVariable]: config.name },
    stdin: 'ignore',
    reject: false,
    maxBuffer: Infinity,
    ...(signal && { cancelSignal: signal }),
    // It needs time to save and check what it has recorded.
    forceKillAfterDelay: false,
  });
  createInterface(child.stderr).on('line', (line) => {
    if (config.verbose === true) process.stderr.write(`${line}\n`);
    try {
      observer?.note?.(line);
    } catch {
      // A run does not depend on its observer.
    }
  });
  const { exitCode, stdout, stderr } = await child;
  const folder = printedResults(stdout)?.directory;
  if (folder === undefined) {
    const at = stderr.lastIndexOf(`\n${errorPrefix}`) + 1;
    const text = stderr.slice(at);
    const message = text.startsWith(errorPrefix) ? text.slice(errorPrefix.length) : text.split('\n').at(-1);
    throw new (exitCode === exitCodes.usage ? UsageError : EnvironmentError)(
      message || 'the simulation ended before it had a result',
    );
  }
  observer?.folder?.(folder);
  const run = await checkSimulation(folder, plan);
  if (observer?.op) for (const op of run.history) observer.op(op);
  return { run, folder };
}

function refuseObjects({ system, workload, scenario }: TestConfig): void {
  const reason = 'the simulator runs in another process, which cannot use an object from this one';
  if (typeof system === 'object')
    throw new UsageError(
      `system: ${reason}; put the adapter in a file, as its default export, and pass its path, as in system: './store.mjs'`,
    );
  if (scenario !== undefined)
    throw new UsageError(
      `scenario: ${reason}; export it from a file, and pass that file's path as the workload`,
    );
  if (typeof workload !== 'string')
    throw new UsageError(
      `workload: ${reason}; put the workload in a file, as its default export, and pass its path`,
    );
}

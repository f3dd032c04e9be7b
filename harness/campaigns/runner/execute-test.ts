// Runs a planned test in this process, for every command that does so and for the library.

import type { Environment } from '../../api/environment.ts';
import { writeReports } from '../../check/write-reports.ts';
import { runTest } from '../../controller/run-test.ts';
import type { RunOptions } from '../../controller/state/run-state.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { survivingErrors } from '../../controller/state/uncaught-errors.ts';

export type FinishedRun = Awaited<ReturnType<typeof runTest>>;

export interface ExecuteOptions extends Omit<RunOptions, 'uncaught'> {
  /** Whether an uncaught error may come from an adapter. Otherwise it is a bug in Faultline. */
  readonly hasUserCode: boolean;
  readonly onOpen?: Parameters<typeof runTest>[2];
}

/**
 * Passes the checked run to `finish`, and resolves with its result. User code may still throw from a timer after the run, so uncaught
 * errors are survived until `finish` is done. After one in Faultline's own code, `finish` still gets the run, and then this rejects.
 */
export function executeTest<Result>(
  plan: TestPlan,
  { hasUserCode, onOpen, ...options }: ExecuteOptions,
  finish: (finished: FinishedRun) => Promise<Result>,
): Promise<Result> {
  let environment: Environment | undefined;
  const onEnvironment = (up: Environment): void => {
    environment = up;
    options.onEnvironment?.(up);
  };
  return survivingErrors({ hasUserCode, abandon: () => environment?.abandon() }, async (uncaught) =>
    finish(await runTest(plan, { ...options, onEnvironment, uncaught }, onOpen)),
  );
}

/** The usual way to finish a test. `warn` gets a line for each report that is missing. */
export async function saveReports(
  finished: FinishedRun,
  warn = (text: string): void => void process.stderr.write(`${text}\n`),
): Promise<FinishedRun> {
  await writeReports(finished.run, finished.directory, warn);
  return finished;
}

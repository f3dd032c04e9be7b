// `faultline fuzz`: simulated trials of the built-in register or of a store, seed by seed. Trials with a finding are saved,
// and run first the next time.

import { type FuzzPlan, type FuzzTarget, fuzz } from '../campaigns/fuzz/fuzz-loop.ts';
import { findingLine, fuzzExitCode } from '../campaigns/fuzz/tally.ts';
import { UsageError } from '../core/errors.ts';
import { durationMs } from '../plan/flags/duration.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { StatusLine } from '../terminal/status-line.ts';
import { isLive } from '../terminal/terminal.ts';
import type { FuzzArguments } from './arguments/fuzz-arguments.ts';
import { fuzzPlan } from './arguments/fuzz-plan.ts';

/** Between progress lines in a log. A terminal shows every trial. */
const LOG_INTERVAL_MS = 10_000;
const LOG_DELAY_MS = 3_000;
const storeFlags = ['workload', 'nemesis', 'nodes', 'settings', 'consistency', 'allow', 'trial-cpu'] as const;

export async function fuzzCommand(args: FuzzArguments): Promise<number> {
  const plan = fuzzPlan(args);
  await using target = await targetOf(args, plan);
  using status = new StatusLine();
  using interruption = onInterrupt(
    status.print,
    () => process.exit(exitCodes.interrupted),
    'failures found so far are saved',
  );
  if (args.steer) status.print('--steer has no effect: every trial is drawn from its seed alone');
  for (const line of target.introduction) status.print(line);
  const startedAt = performance.now();
  let loggedAt = startedAt;
  let pendingLog: NodeJS.Timeout | undefined;
  const tally = await fuzz(target, plan, interruption.signal, (line, soFar) => {
    const { seed, note, finding } = line;
    if (args.json) process.stdout.write(`${JSON.stringify(line)}\n`);
    if (note !== undefined) status.print(`seed ${seed}: ${note}`);
    if (finding !== undefined) status.print(findingLine(line, target.describe(finding)));
    const now = performance.now();
    const progress = soFar.line(now - startedAt);
    status.wait(progress);
    if (isLive(process.stderr) || now - loggedAt < LOG_INTERVAL_MS) return;
    loggedAt = now;
    // Delayed, so that the line of the last trial is not logged right before the same summary.
    pendingLog = setTimeout(status.print, LOG_DELAY_MS, progress);
  }).finally(() => clearTimeout(pendingLog));
  status.clear();
  const { results, advice } = target.conclude(tally, tally.line(performance.now() - startedAt));
  for (const line of advice) status.print(line);
  for (const line of results) (args.json ? process.stderr : process.stdout).write(`${line}\n`);
  return fuzzExitCode(tally, interruption.signal.aborted);
}

/** Throws UsageError. */
async function targetOf(args: FuzzArguments, plan: FuzzPlan): Promise<FuzzTarget<unknown>> {
  const { system, 'trial-cpu': cpuLimit } = args;
  if (system !== undefined) {
    const maxCpuMs = cpuLimit === undefined ? undefined : durationMs('trial-cpu', cpuLimit);
    const { storeTarget } = await import('../campaigns/simulation/store-target.ts');
    return storeTarget({ ...args, system }, plan, maxCpuMs);
  }
  const misplaced = storeFlags.find((flag) => args[flag] !== undefined);
  if (misplaced !== undefined) throw new UsageError(`--${misplaced} needs --system`);
  return (await import('../campaigns/fuzz/register-target.ts')).registerTarget(plan);
}

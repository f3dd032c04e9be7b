// `faultline test`: a run, its reports and its exit code.

import { basename } from 'node:path';
import { resultsJson } from '../../reports/files/results-json.ts';
import {
  type ExecuteOptions,
  executeTest,
  type FinishedRun,
  saveReports,
} from '../campaigns/runner/execute-test.ts';
import { withNodeEvidence } from '../check/with-node-evidence.ts';
import type { TestPlan } from '../controller/state/test-plan.ts';
import { defined } from '../core/defined.ts';
import type { Environment } from '../core/environment.ts';
import { simulatesInProcess } from '../core/environment-traits.ts';
import { AdapterError, UsageError } from '../core/errors.ts';
import { exitCodeOf, exitCodes } from '../core/exit-codes.ts';
import { noteViolation } from '../core/process/exit-guard.ts';
import { describeRoles } from '../core/roles.ts';
import { runNameVariable } from '../core/run-name.ts';
import { rememberStart } from '../core/started-here.ts';
import { watchUserCode } from '../core/stuck-code/watch-stuck-code.ts';
import { ownKeysInWords } from '../environments/attach/own-keys.ts';
import type { PlanSummary } from '../facts/plan-summary.ts';
import { describeAdditions } from '../plan/additions/describe-additions.ts';
import { parseSavedConfig } from '../plan/config/saved-config.ts';
import type { TestConfig } from '../plan/config/test-config.ts';
import { identityOf } from '../plan/config/test-of-run.ts';
import { defaults, type TestArguments } from '../plan/flags/test-options.ts';
import { type PlannedTest, planConfig } from '../plan/plan-config.ts';
import { configFromFlags } from '../plan/settings/config-flags.ts';
import { isSystemFile } from '../plan/user-files/system-file.ts';
import { locationOf } from '../run-directory/result-location.ts';
import { adapterOutput, describeAdapterOutput, saveAdapterOutput } from '../simulator/adapter-output.ts';
import { simulationDirectory } from '../simulator/commands.ts';
import { linuxSimulator } from '../simulator/provider.ts';
import { savingActivity } from '../terminal/activity-file.ts';
import { confirmFaults } from '../terminal/confirm-faults.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { printDryRun } from '../terminal/print-dry-run.ts';
import { printVerdict } from '../terminal/print-verdict.ts';
import { type Progress, progress, relayingStart } from '../terminal/progress.ts';
import { printJson } from '../terminal/runnable-commands.ts';
import { isLive } from '../terminal/terminal.ts';
import { cleanUp } from './clean-command.ts';
import { requireSimulatorFor } from './container/simulate-somewhere.ts';
import { convictStuckNodes } from './simulation/convict-stuck-nodes.ts';

/** The test runner chooses `assignedPlace`. It hides the output, so `relay` gets what holds up the start. */
export async function testCommand(
  args: TestArguments,
  assignedPlace: Pick<TestConfig, 'name' | 'out'> = {},
  relay?: (text: string) => void,
): Promise<number> {
  const inside = simulationDirectory();
  const place = inside === undefined ? assignedPlace : { out: inside };
  if (inside !== undefined)
    (await import('../simulator/prepare-controller.ts')).prepareController(Number(args.seed));
  const named = defined({ name: process.env[runNameVariable] });
  const planned = await planConfig({ ...configFromFlags(args), ...named, ...place });
  const { plan, warnings } = planned;
  refuseRepeating(args);
  // A worker's command has found its simulator already.
  if (!args['dry-run'] && place.name === undefined)
    await requireSimulatorFor(parseSavedConfig(plan.summary.config));
  if (inside === undefined) for (const warning of warnings) process.stderr.write(`${warning}\n`);
  const { environment: provider, faults, summary } = plan;
  const { nodes, roles } = summary;
  if (inside === undefined && roles !== undefined) process.stderr.write(`Roles: ${describeRoles(roles)}\n`);
  if (args['dry-run']) return dryRun(planned, args);
  await cleanUp(plan.directory, provider);
  await confirmFaults({ environment: provider, nodes, faults, isAgreed: args.yes });
  // "faultline why" starts it again.
  if (inside === undefined) rememberStart(['plan', identityOf(parseSavedConfig(summary.config))]);
  if (args.repeat !== undefined)
    return (await import('../campaigns/gate/repeat-test.ts')).repeatTest(args, planned);
  if (provider === linuxSimulator && inside === undefined)
    return (await import('../campaigns/simulation/simulated-test.ts')).simulatedTest(args, planned, {
      // A gate tries each of its tests again where that was asked for.
      repeats: place.name === undefined,
    });
  return runInProcess(plan, args, relay);
}

/** `faultline test` also runs inside the Linux simulator, as the controller of a simulated store. */
async function runInProcess(
  plan: TestPlan,
  args: TestArguments,
  relay?: (text: string) => void,
): Promise<number> {
  const inside = simulationDirectory();
  const display = displayOf(plan.summary, args, relay);
  let environment: Environment | undefined;
  const interruption = onInterrupt(
    (text) => display.say(text),
    () => environment?.abandon(),
  );
  const hasUserCode = isSystemFile(args.system);
  // The Linux simulator has its own watchdog.
  const watch = hasUserCode && inside === undefined ? watchUserCode : () => {};
  const options: ExecuteOptions = {
    hasUserCode,
    observer: {
      ...display,
      stage(name) {
        watch(name);
        display.stage?.(name);
      },
    },
    signal: interruption.signal,
    onEnvironment(up) {
      environment = up;
    },
    onOpen(state) {
      if (simulatesInProcess(plan.environment) && inside === undefined)
        convictStuckNodes(state, display, args.json);
    },
  };
  const finish = async ({ run, directory }: FinishedRun): Promise<number> => {
    display.end();
    // The recording is checked outside.
    if (inside !== undefined) {
      saveAdapterOutput(directory.path, plan.maskSecrets);
      return exitCodeOf(run.verdict.conclusion);
    }
    if (run.verdict.conclusion === 'violation') noteViolation();
    await saveReports({ run, directory });
    if (args.json) printJson(resultsJson(run, locationOf(directory.path)));
    else {
      const isLatest = args.out === defaults.out;
      printVerdict(await withNodeEvidence(run, directory.path), {
        directory: directory.path,
        isLatest,
        isVerbose: args.verbose,
      });
    }
    if (!isLive(process.stderr)) process.stderr.write(`Seed: ${run.plan.seed}\n`);
    return exitCodeOf(run.verdict.conclusion, interruption.by());
  };
  try {
    return await executeTest(plan, options, finish);
  } catch (error) {
    const file = basename(args.system ?? '');
    const printed = inside === undefined ? undefined : describeAdapterOutput(adapterOutput(plan.maskSecrets));
    if (printed !== undefined) process.stderr.write(`faultline: ${printed}\n`);
    if (!hasUserCode || !(error instanceof AdapterError) || error.message.includes(file)) throw error;
    throw new UsageError(`${error.message} (${file})`, { cause: error });
  } finally {
    display.end();
    interruption.release();
  }
}

function displayOf(plan: PlanSummary, { verbose }: TestArguments, relay?: (text: string) => void): Progress {
  const display = relayingStart(progress(plan, process.stderr, verbose), relay);
  const isHidden = relay !== undefined || simulationDirectory() !== undefined;
  return isHidden ? savingActivity(display, plan) : display;
}

async function dryRun({ plan, warnings, neverValid }: PlannedTest, { json }: TestArguments): Promise<number> {
  const { environment, faults, summary } = plan;
  const { nodes } = summary;
  if (environment.attached !== undefined)
    await printDryRun({ environment, nodes, faults, targets: nodes, keys: ownKeysInWords });
  if (json && environment.attached === undefined)
    printJson(`${JSON.stringify({ plan: summary, warnings, neverValid }, undefined, 2)}\n`);
  else process.stdout.write(`${[summary.command, ...describeAdditions(summary)].join('\n')}\n`);
  return exitCodes.valid;
}

/** Throws UsageError. */
function refuseRepeating({ repeat, keep }: TestArguments): void {
  if (keep && repeat !== undefined)
    throw new UsageError('--keep leaves one cluster running; it cannot be combined with --repeat');
}

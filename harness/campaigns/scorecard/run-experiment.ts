// Runs an experiment and measures it.

import { conclusionOf } from '../../../checkers/checklist.ts';
import { readWatchedNodes } from '../../check/read-watched-nodes.ts';
import { writeReports } from '../../check/write-reports.ts';
import { overload } from '../../controller/state/overload-note.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { defined } from '../../core/defined.ts';
import type { Environment } from '../../core/environment.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { UsageError } from '../../core/errors.ts';
import { planTest } from '../../plan/plan-test.ts';
import { isSystemFile, systemFromFile } from '../../plan/user-files/system-file.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { withoutMutantGoal } from '../../verdict/conclude.ts';
import { executeTest } from '../runner/execute-test.ts';
import { watchCpuUsage } from './cpu-usage.ts';
import { faultRounds, totalDurationMs } from './fault-rounds.ts';
import { loadScript, loadWorkload, measureLoad, threadsOf } from './load.ts';
import { measureRounds } from './measure-rounds.ts';
import { runSchedules } from './random-schedules.ts';
import { type Experiment, type ExperimentResult, resultWithoutRun, type Setting } from './scorecard.ts';

const WARM_UP_MS = 3_000;
/** A cluster with no leader this long after the last heal has not recovered. Some systems wait 30 s after a long pause. */
const LEADER_TIMEOUT_MS = 40_000;
const FINAL_MS = 10_000;
/** The last round has its own healthy time. */
const CALM_MS = 500;

export interface ExperimentOptions {
  /** The directory of the scorecard. */
  readonly directory: string;
  readonly signal: AbortSignal;
  readonly say: (text: string) => void;
  readonly onEnvironment: (environment: Environment) => void;
}

/** A plan that the system or the environment rejects yields a result, not an error. */
export async function runExperiment(
  experiment: Experiment,
  setting: Setting,
  options: ExperimentOptions,
): Promise<ExperimentResult> {
  if (experiment.schedules !== undefined)
    return runSchedules(experiment.name, experiment.schedules, setting, options.signal);
  let plan: TestPlan;
  try {
    plan = await planOf(experiment, setting, options.directory);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return resultWithoutRun(experiment.name, 'refused', withoutFlags(error.message));
  }
  const isSimulated = traitsOf(plan.environment.name).hasVirtualTime;
  const stopWatchingCpu = experiment.load === undefined || isSimulated ? undefined : watchCpuUsage();
  const { signal, onEnvironment } = options;
  const runOptions = { signal, onEnvironment, hasUserCode: isSystemFile(setting.system) };
  // The reports are written after the measurement, so that they do not count as load.
  const { run, directory } = await executeTest(plan, runOptions, async (finished) => finished);
  const cpuUsage = stopWatchingCpu?.();
  const tooBusy = experiment.load === undefined && !isSimulated ? overload() : undefined;
  // Some environments find out only at run time that they cannot inject the fault.
  const impossible = run.problems.find(({ stage }) => stage === 'faults');
  if (impossible !== undefined) return resultWithoutRun(experiment.name, 'refused', impossible.message);
  await writeReports(run, directory, options.say);
  const { leaders } = await readWatchedNodes(run, directory.path, options.say);
  const { nodes, faults: bands } = run.plan;
  const load = experiment.load?.(nodes.length);
  return {
    name: experiment.name,
    ...verdictOf(run),
    ...(run.result.consistency === undefined ? {} : { consistency: run.result.consistency.summary }),
    folder: directory.path.slice(directory.path.lastIndexOf(`/${experiment.name}/`) + 1),
    rounds: measureRounds(run.history, { nodes, bands, leaders, concurrency: run.plan.concurrency }),
    ...(load === undefined ? {} : { loads: measureLoad(run.history, load, nodes, leaders) }),
    ...defined({ processors: cpuUsage, overload: tooBusy }),
    ...elementsIn(run),
  };
}

function elementsIn({ result }: TestRun): Pick<ExperimentResult, 'elements'> {
  const { details } = result.parts?.['set'] ?? {};
  const { elements, lost } = Object(details) as { readonly elements?: number; readonly lost?: number };
  return elements === undefined || lost === undefined ? {} : { elements: { acknowledged: elements, lost } };
}

/** Removes advice about flags from the message, since a reader of the page cannot act on it. */
export function withoutFlags(message: string): string {
  return message
    .replace(/^--[\w-]+: /, '')
    .replace(/; [^;]*--[a-z][^;]*$/, '')
    .replace(/with --env (?=\w)/, 'in the environment ');
}

/** A mutant breaks only some guarantees, so a run that does not expose its bug counts as valid here. */
function verdictOf({ verdict }: TestRun): Pick<ExperimentResult, 'conclusion' | 'sentence' | 'reason'> {
  const { sentence, reason, checklist } = verdict;
  const conclusion = conclusionOf(withoutMutantGoal(checklist));
  if (conclusion === verdict.conclusion) return { conclusion, sentence, reason };
  const harmless = 'the injected bug has no effect in this experiment';
  return { conclusion, sentence: harmless, reason: harmless };
}

/** Throws UsageError. */
export async function planOf(
  { name, config, rounds, load }: Experiment,
  setting: Setting,
  out: string,
): Promise<TestPlan> {
  const system = isSystemFile(setting.system)
    ? await systemFromFile(setting.system, setting.environment)
    : setting.system;
  const defaults = { workload: 'register', warmUpMs: WARM_UP_MS };
  const workload = load === undefined ? {} : { workload: loadWorkload, nemesis: ['none'] };
  const scripted = rounds && { failoverTimeoutMs: 0 };
  const plan = {
    ...planTest({ ...defaults, ...scripted, ...workload, ...setting, system, ...config, name, out }),
    leaderMs: LEADER_TIMEOUT_MS,
    finalMs: FINAL_MS,
  };
  if (load !== undefined) {
    const nodes = plan.summary.nodes.length;
    const planned = load(nodes);
    const summary = { ...plan.summary, concurrency: threadsOf(planned, nodes) };
    return { ...plan, summary, generator: loadScript(planned, nodes) };
  }
  if (rounds === undefined) return plan;
  const planned = rounds(plan.summary.nodes);
  const timeLimitMs = WARM_UP_MS + totalDurationMs(planned);
  const summary = { ...plan.summary, timeLimitMs };
  return { ...plan, summary, script: faultRounds(planned), calmMs: CALM_MS };
}

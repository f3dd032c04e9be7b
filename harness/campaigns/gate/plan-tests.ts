// Expands matrices into tests. Each is planned as `faultline test` would plan it, so configuration errors surface before
// any test starts.

import { actions } from '../../../checkers/actions/steps.ts';
import { workloads } from '../../../workloads/registry.ts';
import { defined } from '../../core/defined.ts';
import { UsageError } from '../../core/errors.ts';
import { everyPair } from '../../nemesis/fault-targets.ts';
import { defaultFaultsOf } from '../../plan/faults/default-faults.ts';
import { versionPairs } from '../../plan/faults/version-pair.ts';
import { configFromArgv } from '../../plan/flags/config-command.ts';
import { planConfig } from '../../plan/plan-config.ts';
import { faultFlags } from '../../plan/plan-scenario.ts';
import { isScenarioFile } from '../../plan/user-files/scenario-file.ts';
import { isSystemFile, systemFromFile } from '../../plan/user-files/system-file.ts';
import { settingsOf } from '../runner/expected-violations.ts';
import type { TestCase } from './gate.ts';
import { argvOf, type Combination, combinationsOf, interleaved, type Matrix } from './matrix.ts';

/** Throws UsageError for the first test that cannot run. */
export async function planTests(matrices: readonly Matrix[], rounds: number): Promise<readonly TestCase[]> {
  const lists: (readonly Combination[])[] = [];
  for (const matrix of matrices) {
    const chosen = matrix.workloads ?? (await servedWorkloads(matrix));
    lists.push(await withOwnFaults(combinationsOf({ ...matrix, workloads: chosen }, rounds)));
  }
  const tests = new Map<string, TestCase>();
  const combinations = await Promise.all(interleaved(lists).map(withFaults));
  for (const combination of combinations.flat()) {
    const testCase = await planTestCase(combination);
    // Tests that differ only in a minor flag would get the same name.
    let name = testCase.name;
    for (let n = 2; tests.has(name); n++) name = `${testCase.name}-${n}`;
    tests.set(name, { ...testCase, name });
  }
  return [...tests.values()];
}

/** A scenario orders its own faults, so it runs once however many sets of faults its matrix has. */
async function withOwnFaults(combinations: readonly Combination[]): Promise<readonly Combination[]> {
  const kept: Combination[] = [];
  const scenarios = new Set<string>();
  for (const combination of combinations) {
    if (!(await isScenarioFile(combination.workload))) {
      kept.push(combination);
      continue;
    }
    const flags = Object.entries(combination.flags).filter(([flag]) => !faultFlags.includes(flag));
    const scenario = { ...combination, flags: Object.fromEntries(flags) };
    if (!scenarios.has(JSON.stringify(scenario))) kept.push(scenario);
    scenarios.add(JSON.stringify(scenario));
  }
  return kept;
}

/** The workloads that every system in the matrix supports. */
export async function servedWorkloads(matrix: Matrix): Promise<readonly string[]> {
  const served: string[] = [];
  let refusal: unknown;
  const names = workloads.map(({ name }) => name);
  for (const name of (await runsActions(matrix)) ? [actions, ...names] : names) {
    try {
      for (const combination of combinationsOf({ ...matrix, workloads: [name], seeds: [1] }, 1))
        for (const each of await withFaults(combination)) await planTestCase(each);
      served.push(name);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      refusal ??= error;
    }
  }
  if (served.length === 0) throw refusal;
  return served;
}

async function runsActions(matrix: Matrix): Promise<boolean> {
  const [first] = combinationsOf({ ...matrix, workloads: [actions], seeds: [1] }, 1);
  const { system = '', env } = first?.flags ?? {};
  if (!isSystemFile(String(system))) return false;
  return (await systemFromFile(String(system), String(env))).adapterSteps !== undefined;
}

/** Fills in the system's default faults if none are given. */
async function withFaults(combination: Combination): Promise<readonly Combination[]> {
  const { nemesis, env, system, ...flags } = combination.flags;
  if (await isScenarioFile(combination.workload)) return [combination];
  if (nemesis !== undefined) return withVersionPairs(combination);
  const file = String(system ?? '');
  const config = configFromArgv(argvOf(combination));
  const defaultFaults = defaultFaultsOf(
    isSystemFile(file) ? { ...config, system: await systemFromFile(file, String(env)) } : config,
  );
  const place = { ...(env !== undefined && { env }), ...(system !== undefined && { system }) };
  return withVersionPairs({
    ...combination,
    flags: { ...place, nemesis: defaultFaults.join(','), ...flags },
  });
}

/** Expands `upgrade:pairs` into one combination per version pair. */
async function withVersionPairs(combination: Combination): Promise<readonly Combination[]> {
  const { flags } = combination;
  const faults = String(flags['nemesis'] ?? '').split(',');
  const wish = `upgrade:${everyPair}`;
  if (!faults.some((fault) => fault.trim() === wish)) return [combination];
  const file = String(flags['system'] ?? '');
  if (!isSystemFile(file)) throw new UsageError(`--nemesis: ${wish} needs an adapter: --system FILE`);
  return versionPairs(await systemFromFile(file, String(flags['env'] ?? 'local'))).map(({ from, to }) => {
    const named = faults.map((fault) => (fault.trim() === wish ? `upgrade:${from}..${to}` : fault));
    return { ...combination, flags: { ...flags, nemesis: named.join(',') } };
  });
}

async function planTestCase(combination: Combination): Promise<TestCase> {
  const { test, workload, seed, round } = combination;
  const argv = argvOf(combination);
  const planned = async () => planConfig(configFromArgv(argv));
  const { plan, warnings, neverValid } = await planned().catch((error: unknown) => {
    if (!(error instanceof UsageError) || test === undefined) throw error;
    throw new UsageError(`test ${test}: ${error.message} (or change that test in the configuration file)`, {
      cause: error,
    });
  });
  const { system, environment, faults, timeLimitMs, upgrade, additions } = plan.summary;
  const names = faults.map(({ name }) => name);
  const scenario = plan.summary.scenario?.name;
  const subject = scenario ?? workload;
  const pair = upgrade === undefined ? [] : [`${upgrade.from}-to-${upgrade.to}`];
  return {
    name: [
      ...(test === undefined ? [] : [test]),
      ...(test === subject ? [] : [subject]),
      ...(system.name === 'register' ? [] : [system.name]),
      environment,
      ...(names.length === 0 ? ['no-faults'] : names),
      ...pair,
      `seed-${seed}`,
      ...(round === 1 ? [] : [`round-${round}`]),
    ]
      .join('-')
      .replaceAll(/[^A-Za-z0-9._-]+/g, '-')
      // A run directory's name cannot start with these, as the path of a workload file may.
      .replace(/^[.-]+/, ''),
    ...(test === undefined ? {} : { test }),
    workload: plan.summary.workload,
    system: system.name,
    environment,
    faults: names,
    ...settingsOf(plan),
    ...(warnings.length > 0 && { warnings }),
    ...defined({ scenario, upgrade, additions, neverValid }),
    seed,
    timeLimitMs,
    words: argv,
  };
}

// `faultline test NAME` and `faultline test`: a test of the project instead of a workload.

import { dirname } from 'node:path';
import { workloadsAndClassics } from '../../../workloads/classic-scenarios.ts';
import { type GateConfig, type GateTest, matrixOf } from '../../campaigns/gate/gate-config.ts';
import { findConfig, loadConfig } from '../../campaigns/gate/load-config.ts';
import { flagsIn, type Matrix } from '../../campaigns/gate/matrix.ts';
import { servedWorkloads } from '../../campaigns/gate/plan-tests.ts';
import { namesSystem } from '../../campaigns/gate/project-store.ts';
import { systemFromHere } from '../../campaigns/gate/system-from-here.ts';
import { defined } from '../../core/defined.ts';
import { UsageError } from '../../core/errors.ts';
import { shellWords } from '../../core/process/shell-words.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { flagsToArgv } from '../../plan/flags/flag-values.ts';
import { parseArgs } from '../../plan/flags/parse-args.ts';
import { type TestArguments, testSyntax } from '../../plan/flags/test-options.ts';
import { hasImage, hasLocalhostPorts } from '../../plan/system-image.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';
import { withLocalhostEnvironment } from './localhost-environment.ts';
import { announceConfig } from './plan-gate.ts';
import { fuzzedSystemFlags, withProjectAxis, withProjectStore } from './project-adapter.ts';

/**
 * If the positional argument names a test of the config file, the result has that test's settings, overridden by the flags in `argv`.
 * Without the argument, it is the project's test. A workload takes only its system from the config file, unless `--config` names it. Throws UsageError.
 */
export async function resolveNamedTest(args: TestArguments, argv: readonly string[]): Promise<TestArguments> {
  const { workload: name } = args;
  // An empty argument is a script's unset variable rather than a request for the default.
  if (name === '' && !argv.includes('')) return projectTest(args, argv);
  const isWorkload = workloadsAndClassics.includes(name) || isSystemFile(name);
  const path = args.config ?? (isWorkload ? undefined : findConfig(process.cwd()));
  if (path === undefined) return withProjectStore(args);
  const { tests } = await loadConfig(path);
  const test = Object.hasOwn(tests, name) ? tests[name] : undefined;
  if (test !== undefined) return configuredTest({ path, name, test }, { ...args, workload: '' }, argv);
  if (isWorkload) return projectTest(args, argv);
  throw unknownName('workload', name, [...Object.keys(tests), ...workloadsAndClassics]);
}

/** The only test of the config file, or else the project's adapter. Without a workload in `args`, it runs the first that fits. */
async function projectTest(args: TestArguments, argv: readonly string[]): Promise<TestArguments> {
  const path = args.config ?? findConfig(process.cwd());
  const found = path === undefined ? undefined : await loadConfig(path);
  const isIgnored = found?.fallback === true && args.system !== undefined && args.config === undefined;
  const config = isIgnored ? undefined : found;
  const tests = testsFor(args.workload, config?.tests ?? {});
  const [first] = tests;
  if (path !== undefined && first !== undefined) {
    const [name, test] = first;
    if (tests.length === 1) return configuredTest({ path, name, test }, args, argv);
    throw new UsageError(
      `test: ${path} has several tests; name one of ${tests.map(([each]) => each).join(', ')}, or run all with: ${gateCommand(args)}`,
    );
  }
  const isConfigured = path !== undefined && config !== undefined && args.system === undefined;
  const fuzzed = isConfigured ? fuzzedSystemFlags(config, path) : {};
  const system = args.system ?? fuzzed.system ?? (await withProjectStore(args, path)).system;
  if (system === undefined && args.workload !== '') return args;
  if (system === undefined)
    throw new UsageError(
      'test: the workload is missing, and there is no project here; create one with "faultline init", or try "faultline test register"',
    );
  const image = args.image ?? fuzzed.image;
  const env = args.env ?? (await defaultEnvironment(system, image));
  const nodes = args.nodes ?? fuzzed.nodes;
  const matrix: Matrix = {
    workloads: undefined,
    axes: { env: [env], system: [system], nemesis: ['none'] },
    seeds: [1],
    flags: defined({ nodes, image }),
  };
  const [workload = ''] = args.workload === '' ? await servedWorkloads(matrix) : [args.workload];
  const nemesis = args.nemesis ?? (args.faults === undefined ? fuzzed.nemesis : undefined);
  return { ...args, ...defined({ workload, system, image, env, nodes, nemesis }) };
}

/** As in a gate, a workload belongs to the tests that include it, or to all tests if none does. */
function testsFor(workload: string, tests: GateConfig['tests']): readonly (readonly [string, GateTest])[] {
  const all = Object.entries(tests);
  if (workload === '') return all;
  const including = all.filter(([, test]) => [test.workload ?? workload].flat().includes(workload));
  return including.length > 0 ? including : all;
}

async function defaultEnvironment(system: string, image: string | undefined): Promise<string> {
  if (await hasImage(defined({ system, image }))) return 'docker';
  return (await hasLocalhostPorts({ system })) ? 'sim' : 'local';
}

interface ConfiguredTest {
  /** Of the config file. */
  readonly path: string;
  readonly name: string;
  readonly test: GateTest;
}

/** A workload in `args` replaces the test's. Without either, it runs the first one that its system serves. */
async function configuredTest(
  { path, name, test }: ConfiguredTest,
  args: TestArguments,
  argv: readonly string[],
): Promise<TestArguments> {
  announceConfig(path);
  const own = matrixOf(name, test, (system) => systemFromHere(system, dirname(path)));
  const written = namesSystem(args) ? own : await withProjectAxis(own, path);
  const matrix =
    (args.env ?? test.environment) === undefined
      ? await withLocalhostEnvironment(written, listOf(args.system))
      : written;
  // Whether the faults suit the test is decided later, with all flags.
  const axes = {
    ...matrix.axes,
    ...defined({ system: listOf(args.system), env: listOf(args.env) }),
    nemesis: ['none'],
  };
  const listed = args.workload === '' ? matrix.workloads : [args.workload];
  const [workload, ...others] = listed ?? (await servedWorkloads({ ...matrix, axes }));
  if (workload === undefined || (listed !== undefined && others.length > 0))
    throw new UsageError(`test ${name}: has several workloads; run them with: ${gateCommand(args)} ${name}`);
  if (others.length > 0)
    process.stderr.write(
      `Running the workload ${workload}; "${gateCommand(args)}" also runs ${others.join(', ')}\n`,
    );
  const [seed] = test.seeds === undefined || matrix.hasRandomSeeds ? [] : matrix.seeds;
  const chosen = chooseAxes(matrix, args);
  const flags = {
    ...chosen,
    ...flagsIn(matrix, args.env ?? chosen['env']),
    ...(seed !== undefined && { seed }),
  };
  // Recorded faults bring their own schedule and seed.
  const replaced = args.faults === undefined ? [] : ['nemesis', 'time-limit', 'seed'];
  const configured = Object.fromEntries(Object.entries(flags).filter(([flag]) => !replaced.includes(flag)));
  // The last value of a repeated flag counts.
  return { ...parseArgs(testSyntax, [...flagsToArgv(configured), ...argv.slice(1)]), workload };
}

/** The gate that reads the same config file. */
function gateCommand({ config }: TestArguments): string {
  return config === undefined ? 'faultline gate' : `faultline gate --config ${shellWords([config])}`;
}

function listOf(value: string | undefined): string[] | undefined {
  return value === undefined ? undefined : [value];
}

/** One value for each axis that no flag sets. Throws UsageError for an axis with several values. */
function chooseAxes({ test, axes }: Matrix, args: TestArguments): Matrix['flags'] {
  const given = { ...args, nemesis: args.nemesis ?? args.faults };
  const open = Object.entries(axes).filter(([flag]) => Reflect.get(given, flag) === undefined);
  return Object.fromEntries(
    open.map(([flag, values]) => {
      const [value, ...others] = values;
      if (value !== undefined && others.length === 0) return [flag, value];
      throw new UsageError(
        `test ${test}: has ${values.length} values for --${flag}; choose one, such as --${flag} ${value}, or run all with: ${gateCommand(args)} ${test}`,
      );
    }),
  );
}

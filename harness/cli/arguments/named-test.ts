// `faultline test NAME`: a test of the config file instead of a workload.

import { dirname } from 'node:path';
import { allWorkloads } from '../../../workloads/registry.ts';
import { matrixOf } from '../../campaigns/gate/gate-config.ts';
import { findConfig, loadConfig } from '../../campaigns/gate/load-config.ts';
import { type Matrix } from '../../campaigns/gate/matrix.ts';
import { servedWorkloads } from '../../campaigns/gate/plan-tests.ts';
import { systemFromHere } from '../../campaigns/gate/system-from-here.ts';
import { UsageError } from '../../core/errors.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { flagsToArgv } from '../../plan/flags/flag-values.ts';
import { parseArgs } from '../../plan/flags/parse-args.ts';
import { type TestArguments, testSyntax } from '../../plan/flags/test-options.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';

/**
 * If the positional argument names a test of the config file, the result has that test's settings, overridden by the flags in `argv`.
 * A workload takes precedence over a test of the same name. Throws UsageError.
 */
export async function resolveNamedTest(args: TestArguments, argv: readonly string[]): Promise<TestArguments> {
  const { workload: name } = args;
  const workloadNames = allWorkloads.map((workload) => workload.name);
  const path = workloadNames.includes(name) || isSystemFile(name) ? undefined : findConfig(process.cwd());
  if (path === undefined) return args;
  const { tests } = await loadConfig(path);
  const test = Object.hasOwn(tests, args.workload) ? tests[args.workload] : undefined;
  if (test === undefined) throw unknownName('workload', name, [...Object.keys(tests), ...workloadNames]);
  process.stderr.write(`Configuration: ${path}\n`);
  const matrix = matrixOf(name, test, (system) => systemFromHere(system, dirname(path)));
  const [workload, ...others] = matrix.workloads ?? (await servedWorkloads(matrix));
  if (workload === undefined || others.length > 0)
    throw new UsageError(`test ${name}: has several workloads; run them with: faultline gate ${name}`);
  const [seed] = test.seeds === undefined || matrix.hasRandomSeeds ? [] : matrix.seeds;
  const flags = { ...chooseAxes(matrix, args), ...matrix.flags, ...(seed !== undefined && { seed }) };
  // Recorded faults bring their own schedule and seed.
  const replaced = args.faults === undefined ? [] : ['nemesis', 'time-limit', 'seed'];
  const configured = Object.fromEntries(Object.entries(flags).filter(([flag]) => !replaced.includes(flag)));
  // The last value of a repeated flag counts.
  return { ...parseArgs(testSyntax, [...flagsToArgv(configured), ...argv.slice(1)]), workload };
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
        `test ${test}: has ${values.length} values for --${flag}; choose one, such as --${flag} ${value}, or run all with: faultline gate ${test}`,
      );
    }),
  );
}

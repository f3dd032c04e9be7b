// The library's entry point, for running tests and checking histories from code.

// oxlint-disable-next-line import/no-unassigned-import -- it has to be evaluated before everything else
import './core/require-node.ts';

export { type ActionContext, type Adapter, defineAdapter } from '../cluster/adapter/actions/action-fields.ts';
export type {
  NodeLike as StoreNode,
  Store,
  StoreEndpoint,
  StoreStatus,
} from '../cluster/adapter/adapter.ts';
export { storeSystem } from '../cluster/adapter/store-system.ts';

import { type ConfigFile, type GateConfig, refuseMisshapenGate } from './campaigns/gate/gate-config.ts';
import { writeReports } from './check/write-reports.ts';
import type { Environment } from './core/environment.ts';
import { rememberStart } from './core/started-here.ts';
import { refuseUnknownOptions, refuseUnknownSettings } from './plan/config/config-shape.ts';
import { toSavedConfig } from './plan/config/saved-config.ts';
import type { TestConfig } from './plan/config/test-config.ts';
import { identityOf } from './plan/config/test-of-run.ts';
import { planConfig } from './plan/plan-config.ts';
import { survivingErrors } from './run/failures/uncaught-errors.ts';
import type { TestRun } from './run/finished-run.ts';
import type { RunOptions } from './run/run-state.ts';
import { runTest } from './run/run-test.ts';
import { progress } from './terminal/progress.ts';

export { parseHistory } from '../checkers/formats/read-history-file.ts';
export { kvChecker } from '../checkers/objects/kv/kv-checker.ts';
export { readKvHistory } from '../checkers/objects/kv/reading/read-kv-history.ts';
export type {
  Dialect as KvDialect,
  KvCall,
  KvHistory,
  Witness as KvWitness,
} from '../checkers/objects/kv/specification/kv-history.ts';
export { KvStore } from '../checkers/objects/kv/specification/kv-store.ts';
export { verifyKvWitness } from '../checkers/objects/kv/specification/verify-witness.ts';
export { OnlineChecker, type OnlineOptions, type OnlineVerdict } from '../checkers/online/online-checker.ts';
export type { CheckerSpec } from '../checkers/registry.ts';
export type { StoreRole, StoreWithRoles } from '../cluster/adapter/roles/role-fields.ts';
export type { GateConfig, GateTest } from './campaigns/gate/gate-config.ts';
export * from './checker.ts';
export type { Environment, EnvironmentProvider, Evidence, Grudge, Net, Node } from './core/environment.ts';
export { EnvironmentError, UsageError } from './core/errors.ts';
export { Stream } from './core/random.ts';
export type { Client, LeaderClaim, SystemDefinition as System } from './core/system.ts';
export { localEnvironment } from './environments/local/provider.ts';
export type { TestConfig } from './plan/config/test-config.ts';
export type { TestRun, Verdict } from './run/finished-run.ts';
export * from './run/generator/parts.ts';
export { imperfect, perfect, perfectInfo, quick, simulate } from './run/generator/simulate.ts';
export type { Workload } from './run/workload.ts';

/**
 * Validates a configuration for `run`, or for `faultline gate` if it has `tests`, `fuzz` or `expectedViolations`, and returns it unchanged. Throws UsageError if
 * a setting is unknown or has the wrong type.
 */
export function defineConfig(config: TestConfig): TestConfig;
export function defineConfig(config: GateConfig): GateConfig;
export function defineConfig(config: ConfigFile): ConfigFile;
export function defineConfig(config: TestConfig | ConfigFile): TestConfig | ConfigFile {
  if ('tests' in config || 'fuzz' in config || 'expectedViolations' in config) refuseMisshapenGate(config);
  else refuseUnknownSettings(config);
  return config;
}

/**
 * Runs a test and writes its run directory. Throws UsageError if the configuration cannot be run; every other failure, including
 * a cluster that did not start, is reported in the verdict. Until it resolves, uncaught errors do not exit the process; errors
 * from client code are recorded as notes on the run.
 */
export async function run(
  config: TestConfig,
  options: RunOptions = {},
): Promise<{ readonly run: TestRun; readonly folder: string }> {
  refuseUnknownSettings(config);
  refuseUnknownOptions(options);
  const { plan, warnings } = await planConfig(config);
  const saved = toSavedConfig(config);
  // Allows `faultline why` and `keep` to run it again.
  if (saved !== undefined) rememberStart(['plan', identityOf(saved)]);
  const display = config.verbose === true ? progress(plan.summary, process.stderr, true) : undefined;
  const observer = display === undefined ? options.observer : { ...display, ...options.observer };
  for (const warning of warnings) observer?.note?.(warning);
  let environment: Environment | undefined;
  const onEnvironment = (up: Environment) => {
    environment = up;
    options.onEnvironment?.(up);
  };
  return survivingErrors({ hasUserCode: true, abandon: () => environment?.abandon() }, async (uncaught) => {
    const runOptions = { ...options, ...(observer && { observer }), onEnvironment, uncaught };
    const { run, directory } = await runTest(plan, runOptions).finally(() => display?.end());
    await writeReports(run, directory, (text) => observer?.note?.(text));
    return { run, folder: directory.path };
  });
}

// The library's entry point, for running tests and checking histories from code.

// oxlint-disable-next-line import/no-unassigned-import -- it has to be evaluated before everything else
import './core/require-node.ts';

import { storeSystem as adapterToSystem } from '../cluster/adapter/store-system.ts';
import { verdictText } from '../reports/model/verdict/verdict-text.ts';
import type { StoreNode } from './api/adapter.ts';
import type { Adapter } from './api/adapter-actions.ts';
import type { EnvironmentProvider, LocalOptions } from './api/environment.ts';
import type { RunOptions, TestRun } from './api/run.ts';
import type { System } from './api/system.ts';
import { fullVerdict } from './campaigns/gate/assert-linearizable.ts';
import { type ConfigFile, type GateConfig, parseGateConfig } from './campaigns/gate/gate-config.ts';
import { guardExit } from './core/process/exit-guard.ts';
import { localEnvironment as localProvider } from './environments/local/provider.ts';
import { refuseUnknownOptions, refuseUnknownSettings } from './plan/config/config-shape.ts';
import {
  type AdapterConfig,
  adoptConfig,
  publishSystem,
  type PublicConfig as TestConfig,
} from './plan/user-objects/adopt.ts';
import { hasReport } from './run-directory/result-location.ts';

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
export { kvChecker } from '../checkers/recorded/library-kv-checker.ts';
export { parseHistory } from '../checkers/recorded/library-readers.ts';
export type { CheckerSpec } from '../checkers/registry.ts';
export type { Store, StoreEndpoint, StoreNode, StoreStatus } from './api/adapter.ts';
export type { ActionContext, Adapter, Adapter as PinnedAdapter } from './api/adapter-actions.ts';
export type { StoreRole, StoreWithRoles } from './api/adapter-roles.ts';
export { defineAdapter } from './api/define-adapter.ts';
export type { Environment, EnvironmentProvider } from './api/environment.ts';
export type { Evidence, Grudge, Net } from './api/network.ts';
export type { Node } from './api/node.ts';
export type { TestRun, Verdict } from './api/run.ts';
export type { CallOutcome, CallVerb, FaultVerb, Scenario, ScenarioOptions, Verbs } from './api/scenario.ts';
export type { Client, LeaderClaim, System } from './api/system.ts';
export type { Workload } from './api/workload.ts';
export type { GateConfig, GateTest } from './campaigns/gate/gate-config.ts';
export * from './checker.ts';
export { EnvironmentError, UsageError } from './core/errors.ts';
export { Stream } from './core/random.ts';
export * from './generator/parts.ts';
export { imperfect, perfect, perfectInfo, quick, simulate } from './generator/simulate.ts';

export type { AdapterConfig, TestConfig };

/** Turns an adapter into a `System`. `directory` contains the store's binary and everything that it needs. `image` replaces the image of the newest version. */
export function storeSystem<Connection = StoreNode, State = unknown>(
  adapter: Adapter<Connection, State>,
  directory?: string,
  image?: string,
): System {
  return publishSystem(adapterToSystem(adapter, directory, image));
}

/** The environment that runs each node as a child process on this machine. */
export function localEnvironment(options?: LocalOptions): EnvironmentProvider {
  return localProvider(options);
}

/** Without the members of `Other`, which a plain union would let through. */
type Only<Config, Other> = Config & { readonly [Name in Exclude<keyof Other, keyof Config>]?: never };
type EitherConfig =
  Only<TestConfig, GateConfig> | Only<AdapterConfig, GateConfig> | Only<ConfigFile, TestConfig>;

/**
 * Validates a configuration for `run`, or for `faultline gate` if it has `tests`, `fuzz` or `expectedViolations`, and returns it unchanged. Throws UsageError if
 * a setting is unknown or has the wrong type.
 */
export function defineConfig(config: TestConfig): TestConfig;
export function defineConfig(config: AdapterConfig): AdapterConfig;
export function defineConfig(config: GateConfig): GateConfig;
export function defineConfig(config: ConfigFile): ConfigFile;
// With more than three signatures, TypeScript reports only the last one's error. This one is there for that error, which names the wrong field.
export function defineConfig(config: EitherConfig): ConfigFile;
export function defineConfig(
  config: TestConfig | AdapterConfig | ConfigFile,
): TestConfig | AdapterConfig | ConfigFile {
  if ('tests' in config || 'fuzz' in config || 'expectedViolations' in config) parseGateConfig(config);
  else refuseUnknownSettings(config);
  return config;
}

/**
 * Runs a test and writes its run directory. Throws UsageError if the configuration cannot be run; every other failure, including
 * a cluster that did not start, is reported in the verdict. Until it resolves, uncaught errors do not exit the process; errors
 * from client code are recorded as notes on the run.
 */
export async function run(
  config: TestConfig | AdapterConfig,
  options: RunOptions = {},
): Promise<{ readonly run: TestRun; readonly folder: string }> {
  refuseUnknownSettings(config);
  refuseUnknownOptions(options);
  using _ = guardExit('run()');
  // Loaded lazily, because a file with a model imports this module too.
  const { runConfig } = await import('./run-config.ts');
  const finished = await runConfig(adoptConfig(config), options);
  Object.defineProperty(finished.run, fullVerdict, {
    value: () => verdictText(finished.run, finished.folder, false, hasReport(finished.folder)),
  });
  return finished;
}

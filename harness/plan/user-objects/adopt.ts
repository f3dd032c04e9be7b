// The edge between the public types and the harness's own. Every system, workload and environment that a user wrote passes through
// here, so the harness never mistakes a user's own member for one of its internal ones.

import { storeSystem } from '../../../cluster/adapter/store-system.ts';
import type { Adapter, AnyAdapter } from '../../api/adapter-actions.ts';
import type { EnvironmentProvider as PublicEnvironment } from '../../api/environment.ts';
import type { EnvironmentName, FaultName, WorkloadName } from '../../api/names.ts';
import type { System as PublicSystem } from '../../api/system.ts';
import type { Workload as PublicWorkload, WorkloadSize } from '../../api/workload.ts';
import type { EnvironmentProvider } from '../../core/environment.ts';
import { UsageError } from '../../core/errors.ts';
import type { RoleSystem, SystemDefinition } from '../../core/system.ts';
import { systemDefaults } from '../../core/system-defaults.ts';
import type { Workload } from '../../generator/workload.ts';
import type { TestConfig } from '../config/test-config.ts';
import { adoptChecker } from './adopt-checker.ts';
import { knownMembers } from './known-members.ts';
import { environmentMembers, systemMembers, workloadMembers } from './public-members.ts';
import { validateLastPhases } from './validate-workload.ts';

/** A test. `faultline test --help-all` and docs/reference/configuration.md describe each setting and its default. */
export interface PublicConfig extends Omit<TestConfig, 'workload' | 'system' | 'environment' | 'nemesis'> {
  /** A workload's name or file, a scenario's file, a workload, or a function that makes one for the size of the run. */
  readonly workload: WorkloadName | PublicWorkload | ((size: WorkloadSize) => PublicWorkload);
  /** A system's name, the path of an adapter, or a system. */
  readonly system?: string | PublicSystem;
  readonly environment?: EnvironmentName | PublicEnvironment;
  readonly nemesis?: readonly FaultName[];
}

/** A test of what `defineAdapter` has returned. */
export interface AdapterConfig extends Omit<PublicConfig, 'system'> {
  readonly system: AnyAdapter;
}

export function adoptConfig({
  workload,
  system,
  environment,
  ...settings
}: PublicConfig | AdapterConfig): TestConfig {
  return {
    ...settings,
    workload:
      typeof workload === 'function'
        ? (size) => adoptWorkload(workload(size))
        : typeof workload === 'object'
          ? adoptWorkload(workload)
          : workload,
    ...(system !== undefined && {
      system: typeof system === 'string' ? system : adoptSystemOrAdapter(system),
    }),
    ...(environment !== undefined && {
      environment: typeof environment === 'string' ? environment : adoptEnvironment(environment),
    }),
  };
}

function adoptSystemOrAdapter(given: PublicSystem | AnyAdapter): SystemDefinition {
  const isSystem = Reflect.get(given, 'openClient') !== undefined;
  return isSystem ? adoptSystem(given as PublicSystem) : storeSystem(given as Adapter);
}

/** An adapter file and the command line may load different copies of this module. */
const internals = Symbol.for('faultline.internals');

/** A system of ours for a user, who may copy and change it. Its internal members come back with it, under a key that no user has. */
export function publishSystem(system: SystemDefinition): PublicSystem {
  const isPublic = ([name]: readonly [string, unknown]): boolean => name in systemMembers;
  const { roles, ...members } = system;
  const entries = Object.entries(members);
  const hidden = { [internals]: Object.fromEntries(entries.filter((entry) => !isPublic(entry))) };
  return {
    ...(Object.fromEntries(entries.filter(isPublic)) as unknown as PublicSystem),
    ...(roles && { roles: roles.map((role) => ({ ...role, system: publishSystem(role.system) })) }),
    ...hidden,
  };
}

export function adoptSystem(given: PublicSystem): SystemDefinition {
  const roles = given.roles?.map((role) => ({ ...role, system: adoptNodes(role.system) }));
  return Object.assign(adoptNodes(given), roles && { roles });
}

function adoptNodes(given: PublicSystem): RoleSystem {
  if (given.software !== undefined && typeof given.software !== 'object')
    throw new UsageError(
      `the system ${given.name} has an invalid software; expected an object such as { packages: ['etcd-server'] }`,
    );
  return knownMembers(given, systemMembers, {
    ...systemDefaults,
    ...(Reflect.get(given, internals) as object | undefined),
  });
}

export function adoptWorkload(given: PublicWorkload, checker = checkerOfObject(given)): Workload {
  validateLastPhases(given);
  const { checker: _, ...others } = workloadMembers;
  return knownMembers(given, others, { checker });
}

/** Such a workload has no file, so a model's path is relative to the current directory. */
function checkerOfObject({ name, checker }: PublicWorkload): Workload['checker'] {
  try {
    return adoptChecker(checker, '.');
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(`workload ${name}: ${error.message}`);
  }
}

function adoptEnvironment(given: PublicEnvironment): EnvironmentProvider {
  return knownMembers(given, environmentMembers);
}

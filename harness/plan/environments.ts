// The environments by name.

import { simEnvironment } from '../../cluster/built-in/simulator/simulated-environment.ts';
import { systemNamed } from '../../cluster/systems/registry.ts';
import { dockerEnvironment } from '../../docker/provider.ts';
import type { DockerOptions } from '../../docker/start-nodes.ts';
import { defined } from '../core/defined.ts';
import type { EnvironmentProvider } from '../core/environment.ts';
import { type EnvironmentName, traitsOf } from '../core/environment-traits.ts';
import { entryNamed } from '../core/unknown-name.ts';
import { missingLocally } from '../environments/local/missing-capabilities.ts';
import { localEnvironment } from '../environments/local/provider.ts';
import { usualFaults } from '../nemesis/registry.ts';
import { linuxSimulator } from '../simulator/provider.ts';
import type { TestConfig } from './config/test-config.ts';
import { runningContainers, runningHosts, runningPods } from './running-cluster.ts';
import { settings } from './settings/settings.ts';

interface NamedEnvironment {
  readonly name: EnvironmentName;
  readonly about: string;
  /** The faults of `--nemesis all`, if they differ from the default faults. */
  readonly all?: readonly string[];
  /** False if it runs only built-in systems. */
  readonly runsOthers?: false;
  /** With the run's seed. */
  make(config: TestConfig, seed: number): EnvironmentProvider;
}

export const environments: readonly NamedEnvironment[] = [
  {
    name: 'local',
    about: 'child processes on this machine, linked through user-space proxies; needs no privileges',
    runsOthers: false,
    get all() {
      return missingLocally('clock') === undefined ? [...usualFaults, 'clock'] : usualFaults;
    },
    make: () => localEnvironment(),
  },
  {
    name: 'sim',
    about:
      'deterministic simulation in virtual time: fast, and a seed replays a run; systems that are not built in need Linux',
    all: [...usualFaults, 'power', 'clock'],
    make: ({ system, bin }, seed) =>
      bin === undefined && isBuiltIn(system) ? simEnvironment({ seed }) : linuxSimulator,
  },
  {
    name: 'docker',
    about:
      'one container per node, each with its own network, disk and clock; needs a Docker engine (see "faultline doctor")',
    all: [...usualFaults, 'clock'],
    make: (config) => dockerEnvironment(dockerOptions(config)),
  },
  {
    name: 'compose',
    about: 'the services of a running Docker Compose project; all faults are healed afterward',
    make: (config) => runningContainers('compose', config),
  },
  {
    name: 'containers',
    about: 'containers that are already running; all faults are healed afterward',
    make: (config) => runningContainers('containers', config),
  },
  {
    name: 'ssh',
    about: 'hosts that are already running, reached through your ssh client; all faults are healed afterward',
    make: runningHosts,
  },
  {
    name: 'kubernetes',
    about: 'pods that are already running, reached through your kubectl',
    make: runningPods,
  },
];

export function dockerOptions({
  keep = false,
  engines,
  baseImage,
  nodeMemoryMiB,
}: TestConfig): DockerOptions {
  return defined({ keep, engines, baseImage, memoryMiB: nodeMemoryMiB });
}

/** Built-in systems have their own simulator, which runs on every platform. */
export function isBuiltIn(system: TestConfig['system'] = 'register'): boolean {
  return (typeof system === 'string' ? systemNamed(system)?.isBuiltIn : system.isBuiltIn) === true;
}

/** Whether the test runs in the simulator for Linux binaries. */
export function simulatesStore(config: TestConfig): boolean {
  const { environment = settings.environment.default } = config;
  const isNamed = typeof environment === 'string';
  return (!isNamed || traitsOf(environment).isDeterministic) && environmentOf(config, 0) === linuxSimulator;
}

export function environmentOf(config: TestConfig, seed: number): EnvironmentProvider {
  const { environment = settings.environment.default } = config;
  if (typeof environment !== 'string') return environment;
  return entryNamed('--env', environment, environments).make(config, seed);
}

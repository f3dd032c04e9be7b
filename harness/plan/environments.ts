// The environments by name.

import { simEnvironment } from '../../cluster/simulator/simulated-environment.ts';
import { systemNamed } from '../../cluster/systems/registry.ts';
import { type DockerOptions, dockerEnvironment } from '../../docker/provider.ts';
import { defined } from '../core/defined.ts';
import type { EnvironmentProvider } from '../core/environment.ts';
import { type EnvironmentName } from '../core/environment-traits.ts';
import { entryNamed } from '../core/unknown-name.ts';
import { missingLocally } from '../environments/local/missing-capabilities.ts';
import { localEnvironment } from '../environments/local/provider.ts';
import { linuxSimulator } from '../environments/simulator/provider.ts';
import { usualFaults } from '../run/nemesis/registry.ts';
import { runningContainers, runningHosts, runningPods } from './running-cluster.ts';
import { settings } from './settings/settings.ts';
import type { TestConfig } from './test-config.ts';

interface NamedEnvironment {
  readonly name: EnvironmentName;
  readonly about: string;
  /** The faults of `--nemesis all`; default the usual ones. */
  readonly all?: readonly string[];
  /** False if its nodes run our own programs only. */
  readonly runsOthers?: false;
  /** With the run's seed. */
  make(config: TestConfig, seed: number): EnvironmentProvider;
}

export const environments: readonly NamedEnvironment[] = [
  {
    name: 'local',
    about:
      'child processes on this machine; links between nodes go through user-space proxies; needs no privileges',
    runsOthers: false,
    get all() {
      return missingLocally('clock') === undefined ? [...usualFaults, 'clock'] : usualFaults;
    },
    make: () => localEnvironment(),
  },
  {
    name: 'sim',
    about:
      'simulated machines in virtual time: fast, and a seed repeats a run; stores other than our own need Linux',
    all: [...usualFaults, 'power', 'clock'],
    make: ({ system, bin }, seed) =>
      bin === undefined && isOurs(system) ? simEnvironment({ seed }) : linuxSimulator,
  },
  {
    name: 'docker',
    about:
      'containers with networks, disks and clocks of their own; needs a Docker engine (see "faultline doctor")',
    all: [...usualFaults, 'clock'],
    make: (config) => dockerEnvironment(dockerOptions(config)),
  },
  {
    name: 'compose',
    about: 'the running services of a Docker Compose project, which are left as they were',
    make: (config) => runningContainers('compose', config),
  },
  {
    name: 'containers',
    about: 'containers that other tooling has started, which are left as they were',
    make: (config) => runningContainers('containers', config),
  },
  {
    name: 'ssh',
    about: 'hosts that run already, reached with your own ssh, which are left as they were',
    make: runningHosts,
  },
  {
    name: 'kubernetes',
    about: 'pods that run already, reached with your own kubectl',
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

/** Our own programs have a simulator of their own, which runs everywhere. */
function isOurs(system: TestConfig['system'] = 'register'): boolean {
  return (typeof system === 'string' ? systemNamed(system)?.isOurs : system.isBuiltIn) === true;
}

export function environmentOf(config: TestConfig, seed: number): EnvironmentProvider {
  const { environment = settings.environment.default } = config;
  if (typeof environment !== 'string') return environment;
  return entryNamed('--env', environment, environments).make(config, seed);
}

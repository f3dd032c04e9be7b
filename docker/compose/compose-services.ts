// Turns the services of a Compose file into nodes, each with its container and what it waits for.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { defined } from '../../harness/core/defined.ts';
import type { ImageBuild } from '../../harness/core/environment.ts';
import { type HealthTiming, signalNumber } from '../../harness/core/images/image-config.ts';
import type { NodeContainer, Ulimit } from '../../harness/core/images/node-container.ts';
import { type ComposeConfig, durationMs, nodesOfService, type ServiceConfig } from './compose-config.ts';
import { type Binds, mountsOf } from './service-mounts.ts';
import { type NamesByNode, namesOfService } from './service-names.ts';
import { networkOf, staticAddressesOf } from './service-network.ts';
import { restrictionsOf } from './service-restrictions.ts';

export type Condition = 'started' | 'healthy' | 'completed';

export interface Service {
  readonly name: string;
  readonly nodes: readonly string[];
  /** As the Compose file names it. If it is built, the container has it under another name. */
  readonly image?: string;
  readonly container: NodeContainer;
  /** Replicas differ in them, so `container` has none. */
  readonly aliases: NamesByNode;
  readonly build?: ImageBuild;
  readonly dependsOn: Readonly<Record<string, Condition>>;
  /** As in an image's configuration: `NONE`, or `CMD` or `CMD-SHELL` and a command. Default: the image's. */
  readonly healthcheck?: readonly string[];
  readonly postStart: readonly (readonly string[])[];
  readonly restart: 'no' | 'always' | 'on-failure';
  /** The limit of an `on-failure` policy. */
  readonly maxRestarts?: number;
  /** The ports that it publishes or exposes. */
  readonly ports: readonly number[];
  /** Its `ipv4_address`. The run has a subnet of its own. */
  readonly staticAddresses: readonly string[];
}

const conditions: Readonly<Record<string, Condition>> = {
  service_healthy: 'healthy',
  service_completed_successfully: 'completed',
};

/** `directory` is the project's. */
export function composeServices(config: ComposeConfig, binds: Binds, directory = '.'): readonly Service[] {
  const entries = Object.entries(config.services ?? {}).filter(
    ([name, service]) => nodesOfService(name, service).length > 0,
  );
  const names = entries.map(([name]) => name);
  return entries.map(([name, service]) => {
    const dependencies = Object.entries(service.depends_on ?? {}).filter(([other]) => names.includes(other));
    const { aliases, hiddenNames } = namesOfService(name, service, config);
    const { disable, test } = service.healthcheck ?? {};
    return {
      name,
      nodes: nodesOfService(name, service),
      aliases,
      container: {
        images: [imageOf(service, entries)],
        isService: true,
        ...processOf(service),
        ...defined({ restrictions: restrictionsOf(service, directory) }),
        ...networkOf(service, config),
        hiddenNames,
        mounts: mountsOf(service, config, binds),
      },
      ...defined({
        image: service.image,
        build: buildOf(service),
        healthcheck: disable === true ? ['NONE'] : test,
      }),
      dependsOn: Object.fromEntries(
        dependencies.map(([other, { condition = '' }]) => [other, conditions[condition] ?? 'started']),
      ),
      postStart: (service.post_start ?? []).map(({ command }) => command),
      ...restartOf(service),
      ports: portsOf(service),
      staticAddresses: staticAddressesOf(service),
    };
  });
}

/** A built image gets a name of the run's own, so that the user's tag stays as it is. Another service may use it under that tag. */
function imageOf(
  { image = '', build }: ServiceConfig,
  services: readonly (readonly [string, ServiceConfig])[],
): string {
  const [builder] =
    services.find(
      ([, other]) => other.build && (build ? isDeepStrictEqual(other.build, build) : other.image === image),
    ) ?? [];
  return builder === undefined ? image : `${builder.toLowerCase()}-build`;
}

/** Published TCP ports come first. */
function portsOf({ ports = [], expose = [] }: ServiceConfig): readonly number[] {
  const published = ports.toSorted((a, b) => Number(a.protocol === 'udp') - Number(b.protocol === 'udp'));
  return [
    ...new Set([
      ...published.map(({ target }) => target),
      ...expose.map((port) => Number.parseInt(port, 10)),
    ]),
  ];
}

function processOf(service: ServiceConfig): Omit<NodeContainer, 'images'> {
  return defined({
    entrypoint: service.entrypoint ?? undefined,
    cmd: service.command ?? undefined,
    env: withoutNulls(service.environment),
    user: service.user,
    groups: service.group_add?.map(String),
    workingDirectory: service.working_dir,
    stopSignal: signalNumber(service.stop_signal ?? ''),
    stopGraceMs: durationMs(service.stop_grace_period),
    healthTiming: healthTimingOf(service),
    ulimits: ulimitsOf(service),
    hostname: service.hostname,
  });
}

/** A duration of zero leaves the image's in place. */
function healthTimingOf({ healthcheck }: ServiceConfig): HealthTiming | undefined {
  if (healthcheck === undefined) return undefined;
  return defined({
    intervalMs: durationMs(healthcheck.interval) || undefined,
    startPeriodMs: durationMs(healthcheck.start_period) || undefined,
    startIntervalMs: durationMs(healthcheck.start_interval) || undefined,
  });
}

function ulimitsOf({ ulimits }: ServiceConfig): readonly Ulimit[] | undefined {
  if (ulimits === undefined) return undefined;
  return Object.entries(ulimits).map(([name, limit]) => {
    const { soft = 0, hard = 0 } = typeof limit === 'number' ? { soft: limit, hard: limit } : limit;
    return { name, soft, hard };
  });
}

function buildOf({ build }: ServiceConfig): ImageBuild | undefined {
  if (build === undefined) return undefined;
  const { context, dockerfile = 'Dockerfile', args, target } = build;
  // Docker falls back to the name in lower case.
  const names = dockerfile === 'Dockerfile' ? [dockerfile, 'dockerfile'] : [];
  return {
    dockerfile: resolve(context, names.find((name) => existsSync(resolve(context, name))) ?? dockerfile),
    context,
    args: withoutNulls(args),
    ...defined({ target }),
    ...(build.network === 'none' && { network: 'none' }),
  };
}

function withoutNulls(variables: Readonly<Record<string, string | null>> = {}): Record<string, string> {
  return Object.fromEntries(
    Object.entries(variables).flatMap(([name, value]) => (value === null ? [] : [[name, value]])),
  );
}

function restartOf({ restart = 'no', deploy }: ServiceConfig): Pick<Service, 'restart' | 'maxRestarts'> {
  const policy = deploy?.restart_policy === undefined ? restart : (deploy.restart_policy.condition ?? 'any');
  if (['no', 'none'].includes(policy)) return { restart: 'no' };
  if (!policy.startsWith('on-failure')) return { restart: 'always' };
  const maxRestarts = deploy?.restart_policy?.max_attempts ?? Number(policy.split(':')[1]);
  return { restart: 'on-failure', ...(maxRestarts > 0 && { maxRestarts }) };
}

// Turns the services of a Compose file into nodes, each with its container and what it waits for. Pure.

import { posix, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { defined } from '../../harness/core/defined.ts';
import type { ImageBuild } from '../../harness/core/environment.ts';
import { signalNumber } from '../../harness/core/images/image-config.ts';
import type { Mount, NodeContainer } from '../../harness/core/images/node-container.ts';
import type { BindSource } from './bind-sources.ts';
import {
  type ComposeConfig,
  nodesOfService,
  type ServiceConfig,
  type VolumeConfig,
} from './compose-config.ts';

export type Condition = 'started' | 'healthy' | 'completed';

export interface Service {
  readonly name: string;
  readonly nodes: readonly string[];
  readonly container: NodeContainer;
  readonly build?: ImageBuild;
  readonly dependsOn: Readonly<Record<string, Condition>>;
  /** As in an image's configuration: `NONE`, or `CMD` or `CMD-SHELL` and a command. Default: the image's. */
  readonly healthcheck?: readonly string[];
  readonly postStart: readonly (readonly string[])[];
  readonly restart: 'no' | 'always' | 'on-failure';
  /** The ports that it publishes or exposes. */
  readonly ports: readonly number[];
  /** Its `ipv4_address`. The run has a subnet of its own. */
  readonly staticAddresses: readonly string[];
}

type Binds = ReadonlyMap<string, BindSource>;

const conditions: Readonly<Record<string, Condition>> = {
  service_healthy: 'healthy',
  service_completed_successfully: 'completed',
};

/** `binds` has an entry for each path of `bindPaths`. */
export function composeServices(config: ComposeConfig, binds: Binds): readonly Service[] {
  const entries = Object.entries(config.services ?? {}).filter(
    ([name, service]) => nodesOfService(name, service).length > 0,
  );
  const names = entries.map(([name]) => name);
  const shared = sharedSources(entries);
  const links = entries.flatMap(([, service]) => service.links ?? []).map((link) => link.split(':'));
  return entries.map(([name, service]) => {
    const networks = Object.values(service.networks ?? {});
    const nodes = nodesOfService(name, service);
    const aliases = [
      name,
      service.container_name ?? [],
      service.hostname ?? [],
      networks.flatMap((network) => network?.aliases ?? []),
      links.flatMap(([linked, alias]) => (linked === name ? (alias ?? []) : [])),
    ].flat();
    const mounts = mountsOf(service, config).map((volume) => mountOf(volume, binds, shared));
    const dependencies = Object.entries(service.depends_on ?? {}).filter(([other]) => names.includes(other));
    const { disable, test } = service.healthcheck ?? {};
    return {
      name,
      nodes,
      container: {
        images: [imageOf(service, entries)],
        ...processOf(service),
        aliases: [...new Set(aliases)].filter((alias) => !nodes.includes(alias)),
        ...(isInternal(service, config) && { isInternal: true }),
        mounts: mounts.toSorted((a, b) => a.target.length - b.target.length),
      },
      ...defined({ build: buildOf(service), healthcheck: disable === true ? ['NONE'] : test }),
      dependsOn: Object.fromEntries(
        dependencies.map(([other, { condition = '' }]) => [other, conditions[condition] ?? 'started']),
      ),
      postStart: (service.post_start ?? []).map(({ command }) => command),
      restart: restartOf(service),
      ports: [
        ...(service.ports ?? []).map(({ target }) => target),
        ...(service.expose ?? []).map((port) => Number.parseInt(port, 10)),
      ],
      staticAddresses: networks.flatMap((network) => network?.ipv4_address ?? []),
    };
  });
}

/** The paths on the host that services mount, each with the first service that does. */
export function bindPaths(config: ComposeConfig): ReadonlyMap<string, string> {
  const paths = Object.entries(config.services ?? {}).flatMap(([name, service]) =>
    mountsOf(service, config).flatMap(({ type, source = '' }) =>
      type === 'bind' ? [[source, name] as const] : [],
    ),
  );
  return new Map(paths.toReversed());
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

/** One ordinary network is enough for a route out. */
function isInternal({ networks = {} }: ServiceConfig, config: ComposeConfig): boolean {
  const names = Object.keys(networks);
  return names.length > 0 && names.every((name) => config.networks?.[name]?.internal === true);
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
    hostname: service.hostname,
  });
}

function buildOf({ build }: ServiceConfig): ImageBuild | undefined {
  if (build === undefined) return undefined;
  const { context, dockerfile = 'Dockerfile', args, target } = build;
  return {
    dockerfile: resolve(context, dockerfile),
    context,
    args: withoutNulls(args),
    ...defined({ target }),
  };
}

function withoutNulls(variables: Readonly<Record<string, string | null>> = {}): Record<string, string> {
  return Object.fromEntries(
    Object.entries(variables).flatMap(([name, value]) => (value === null ? [] : [[name, value]])),
  );
}

function restartOf({ restart = 'no', deploy }: ServiceConfig): Service['restart'] {
  const policy = deploy?.restart_policy === undefined ? restart : (deploy.restart_policy.condition ?? 'any');
  if (policy.startsWith('on-failure')) return 'on-failure';
  return ['no', 'none'].includes(policy) ? 'no' : 'always';
}

/** Without Swarm, secrets and configs are read-only bind mounts. */
function mountsOf(service: ServiceConfig, config: ComposeConfig): readonly VolumeConfig[] {
  const files = (kind: 'secrets' | 'configs', directory: string) =>
    (service[kind] ?? []).flatMap(({ source, target = source }) => {
      const file = config[kind]?.[source]?.file;
      return file === undefined
        ? []
        : [{ type: 'bind', source: file, target: posix.resolve(directory, target), read_only: true }];
    });
  return [...(service.volumes ?? []), ...files('secrets', '/run/secrets'), ...files('configs', '/')];
}

/** The volumes and host paths that are mounted more than once, and that some node can write. */
function sharedSources(services: readonly (readonly [string, ServiceConfig])[]): readonly string[] {
  const uses = services.flatMap(([name, service]) =>
    nodesOfService(name, service).flatMap(() => service.volumes ?? []),
  );
  return [...new Set(uses.flatMap(({ source }) => source ?? []))].filter((source) => {
    const same = uses.filter((use) => use.source === source);
    return same.length > 1 && same.some((use) => use.read_only !== true);
  });
}

function mountOf(
  { type, source = '', target: path, volume }: VolumeConfig,
  binds: Binds,
  shared: readonly string[],
): Mount {
  const target = posix.resolve('/', path);
  const sharing = shared.includes(source) && { sharedAs: `shared-${shared.indexOf(source) + 1}` };
  if (type !== 'bind') return { target, kind: volume?.nocopy === true ? 'directory' : 'volume', ...sharing };
  const bind = binds.get(source);
  if (bind?.kind === 'file') return { target, kind: 'file', copyOf: bind.path };
  return { target, kind: 'directory', ...(bind?.kind === 'directory' && { copyOf: bind.path }), ...sharing };
}

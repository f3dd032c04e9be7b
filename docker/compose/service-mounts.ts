// What the services of a Compose file mount, and which of those mounts they share.

import { posix, sep } from 'node:path';
import type { Mount } from '../../harness/core/images/node-container.ts';
import type { BindSource } from './bind-sources.ts';
import {
  type ComposeConfig,
  nodesOfService,
  type ServiceConfig,
  type VolumeConfig,
} from './compose-config.ts';

/** Has an entry for each of `bindPaths`. */
export type Binds = ReadonlyMap<string, BindSource>;

/** The paths on the host that services mount. */
export function bindPaths(config: ComposeConfig): readonly string[] {
  const volumes = Object.values(config.services ?? {}).flatMap((service) => volumesOf(service, config));
  return [...new Set(volumes.flatMap(({ type, source = '' }) => (type === 'bind' ? source : [])))];
}

/** Outer mounts come first. */
export function mountsOf(service: ServiceConfig, config: ComposeConfig, binds: Binds): readonly Mount[] {
  const shared = sharedSources(usesOf(config, binds));
  const inMemory = (service.tmpfs ?? []).map((entry): Mount => {
    const [path = '', options = ''] = entry.split(/:(.*)/s);
    const isReadOnly = options.split(',').includes('ro');
    return { target: posix.resolve('/', path), kind: 'tmpfs', options, ...(isReadOnly && { isReadOnly }) };
  });
  const mounts = volumesOf(service, config).map((volume): Mount => {
    const index = shared.indexOf(realSourceOf(volume, binds) ?? '');
    return {
      ...mountOf(volume, binds),
      ...(volume.read_only === true && { isReadOnly: true }),
      ...(index >= 0 && { sharedAs: `shared-${index + 1}` }),
    };
  });
  return [...mounts, ...inMemory].toSorted((a, b) => a.target.length - b.target.length);
}

/** Only mounts of the same path share a copy. Undefined if no node mounts a part of another's directory. */
export function nestedMountsWarning(config: ComposeConfig, binds: Binds): string | undefined {
  const uses = usesOf(config, binds);
  const pairs = uses.flatMap((outer) =>
    uses
      .filter(({ name, source }) => name !== outer.name && source.startsWith(outer.source + sep))
      .filter(({ isWritable }) => isWritable || outer.isWritable)
      .map((inner) => `${inner.name}:${inner.target} and ${outer.name}:${outer.target}`),
  );
  if (pairs.length === 0) return undefined;
  return `these mounts overlap on the host, but get separate copies: ${[...new Set(pairs)].join(', ')}; to share files, mount the same path`;
}

/** Without Swarm, secrets and configs are read-only bind mounts. */
function volumesOf(service: ServiceConfig, config: ComposeConfig): readonly VolumeConfig[] {
  const files = (kind: 'secrets' | 'configs', directory: string) =>
    (service[kind] ?? []).flatMap(({ source, target = source }) => {
      const file = config[kind]?.[source]?.file;
      return file === undefined
        ? []
        : [{ type: 'bind', source: file, target: posix.resolve(directory, target), read_only: true }];
    });
  return [...(service.volumes ?? []), ...files('secrets', '/run/secrets'), ...files('configs', '/')];
}

/** One node's mount of a named volume or a host path. */
interface Use {
  /** The node's service. */
  readonly name: string;
  readonly source: string;
  readonly target: string;
  readonly isWritable: boolean;
}

function usesOf(config: ComposeConfig, binds: Binds): readonly Use[] {
  return Object.entries(config.services ?? {}).flatMap(([name, service]) =>
    nodesOfService(name, service)
      .flatMap(() => volumesOf(service, config))
      .flatMap((volume) => {
        const source = realSourceOf(volume, binds);
        return source === undefined
          ? []
          : { name, source, target: volume.target, isWritable: volume.read_only !== true };
      }),
  );
}

function realSourceOf({ source }: VolumeConfig, binds: Binds): string | undefined {
  const bind = binds.get(source ?? '');
  return bind !== undefined && 'path' in bind ? bind.path : source;
}

/** Those that are mounted more than once, and that some node can write. */
function sharedSources(uses: readonly Use[]): readonly string[] {
  return [...new Set(uses.map(({ source }) => source))].filter((source) => {
    const same = uses.filter((use) => use.source === source);
    return same.length > 1 && same.some(({ isWritable }) => isWritable);
  });
}

function mountOf({ type, source = '', target: path, volume, tmpfs }: VolumeConfig, binds: Binds): Mount {
  const target = posix.resolve('/', path);
  if (type === 'tmpfs') return { target, kind: 'tmpfs', options: tmpfsOptions(tmpfs) };
  if (type !== 'bind') return { target, kind: volume?.nocopy === true ? 'directory' : 'volume' };
  const bind = binds.get(source);
  return bind !== undefined && 'path' in bind
    ? { target, kind: bind.kind, copyOf: bind.path }
    : { target, kind: 'directory' };
}

function tmpfsOptions({ size, mode }: VolumeConfig['tmpfs'] = {}): string {
  return [size === undefined ? [] : `size=${size}`, mode === undefined ? [] : `mode=${mode.toString(8)}`]
    .flat()
    .join(',');
}

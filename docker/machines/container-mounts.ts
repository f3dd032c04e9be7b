// The mounts that a node's container has besides the volumes of its image. Each is a volume of the run or a file in one, so nothing
// that a node writes reaches the host.

import { basename, dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import type Dockerode from 'dockerode';
import { holdsResults } from '../../harness/core/images/mounted-files.ts';
import type { Mount, NodeContainer } from '../../harness/core/images/node-container.ts';
import type { Engine } from '../engine/engine.ts';
import { makeVolume } from '../engine/make-volume.ts';

const copyTimeoutMs = 5 * 60_000;

type Containers = Readonly<Record<string, NodeContainer>>;

/** Files reach a volume only through a container, and the node's own may be read-only. This one is never started. */
interface Courier {
  readonly name: string;
  /** Any image on the engine. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
}

function mountsOfNodes(containers: Containers): readonly { node: string; mount: Mount }[] {
  return Object.entries(containers).flatMap(([node, { mounts = [] }]) =>
    mounts.map((mount) => ({ node, mount })),
  );
}

/** The directories whose files the node copies in. Of the nodes that share one, only the first does. */
export function directoriesToFill(containers: Containers, node: string): readonly Mount[] {
  const all = mountsOfNodes(containers).filter(({ mount }) => mount.kind !== 'file');
  return all
    .filter(
      ({ mount: { sharedAs } }, i) =>
        sharedAs === undefined || all.findIndex(({ mount }) => mount.sharedAs === sharedAs) === i,
    )
    .flatMap(({ node: owner, mount }) => (owner === node && mount.copyOf !== undefined ? mount : []));
}

/** `sources` has the host's directory for each volume. */
export async function fillVolumes(
  engine: Engine,
  sources: ReadonlyMap<string, string>,
  courier: Courier,
): Promise<void> {
  await withCourier(engine, courier, [...sources.keys()], async () => {
    for (const [volume, source] of sources) await copyDirectory(engine, courier.name, source, volume);
  });
}

/** By node. */
export type BoundFiles = ReadonlyMap<string, readonly Dockerode.MountSettings[]>;

/** Copies the mounted files into one volume, named like the courier. Before version 26, Docker can mount a part of a volume only by its path. */
export async function prepareBoundFiles(
  engine: Engine,
  containers: Containers,
  courier: Courier,
): Promise<BoundFiles> {
  const { name, labels } = courier;
  const files = mountsOfNodes(containers)
    .filter(({ mount }) => mount.kind === 'file')
    .map((file, index) => ({ ...file, key: file.mount.sharedAs ?? `own-${index}` }));
  if (files.length === 0) return new Map();
  await makeVolume(engine, { name, labels, isLimited: false });
  await withCourier(engine, courier, [name], async () => {
    for (const [key, source] of new Map(files.map(({ key, mount }) => [key, mount.copyOf ?? ''])))
      await copyEntry(engine, name, source, `${name}/${key}`);
  });
  const { Mountpoint } = await engine.attempt(`inspect the volume ${name}`, (docker) =>
    docker.getVolume(name).inspect(),
  );
  const bindsOf = (owner: string): readonly Dockerode.MountSettings[] =>
    files
      .filter(({ node }) => node === owner)
      .map(({ key, mount }) => ({
        Type: 'bind',
        Source: `${Mountpoint}/${key}`,
        Target: mount.target,
        ReadOnly: mount.isReadOnly === true,
      }));
  return new Map(Object.keys(containers).map((node) => [node, bindsOf(node)]));
}

/** The courier has each volume at `/NAME` while `work` runs. If that fails, it is removed with the run. */
async function withCourier(
  engine: Engine,
  { name, image, labels }: Courier,
  volumes: readonly string[],
  work: () => Promise<void>,
): Promise<void> {
  if (volumes.length === 0) return;
  const Mounts = volumes.map((Source) => ({ Type: 'volume' as const, Source, Target: `/${Source}` }));
  const container = await engine.attempt(`create the container ${name}`, (docker) =>
    docker.createContainer({
      name,
      Image: image,
      Labels: { ...labels },
      Entrypoint: ['true'],
      HostConfig: { NetworkMode: 'none', Mounts },
    }),
  );
  await work();
  await engine.attempt(`remove the container ${name}`, () => container.remove());
}

/** Owners and modes are kept, as in a bind mount. `target` is relative to the container's root. */
async function copyDirectory(
  engine: Engine,
  container: string,
  source: string,
  target: string,
): Promise<void> {
  const { create } = await import('tar');
  const archive = create(
    { cwd: source, filter: (path) => path === '.' || !holdsResults(join(source, path)) },
    ['.'],
  );
  await putArchive(engine, container, source, Readable.from(archive), `/${target}`);
  // The engine skips the entry `.` of an archive, which would leave the directory writable only for root.
  await copyEntry(engine, container, source, target);
}

/** Copies a file, or a directory without its contents. */
async function copyEntry(engine: Engine, container: string, source: string, target: string): Promise<void> {
  const { create } = await import('tar');
  const archive = create(
    {
      cwd: dirname(source),
      noDirRecurse: true,
      onWriteEntry(entry) {
        entry.path = basename(target);
      },
    },
    [`./${basename(source)}`],
  );
  await putArchive(engine, container, source, Readable.from(archive), dirname(`/${target}`));
}

async function putArchive(
  engine: Engine,
  container: string,
  source: string,
  archive: Readable,
  path: string,
): Promise<void> {
  await engine.attempt(
    `copy ${source} into the container ${container}`,
    (docker) => docker.getContainer(container).putArchive(archive, { path }),
    copyTimeoutMs,
  );
}

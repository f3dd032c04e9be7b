// The mounts that a node's container has besides the volumes of its image. Each is a volume of the run or a file in the container,
// so nothing that a node writes reaches the host.

import { basename, dirname, join, posix } from 'node:path';
import { Readable } from 'node:stream';
import type Dockerode from 'dockerode';
import { holdsResults } from '../../harness/core/images/mounted-files.ts';
import { imagesOfNode, type Mount, type NodeContainer } from '../../harness/core/images/node-container.ts';
import type { Engine } from '../engine/engine.ts';
import { makeVolume } from '../engine/make-volume.ts';
import type { StoreImage } from '../images/store-image.ts';

const copyTimeoutMs = 5 * 60_000;

type MountsByNode = ReadonlyMap<string, readonly Mount[]>;

/** Includes the volumes of each node's images. */
export function mountsOfNodes(
  images: readonly StoreImage[],
  containers: Readonly<Record<string, NodeContainer>> = {},
): MountsByNode {
  const volumesOf = (node: string): readonly Mount[] =>
    imagesOfNode(images, containers, node).flatMap(({ config }) =>
      config.volumes.map((target): Mount => ({ target, kind: 'volume' })),
    );
  return new Map(
    Object.entries(containers).map(([node, { mounts = [] }]) => [node, [...volumesOf(node), ...mounts]]),
  );
}

/** The mounts whose files the node copies in. Of the nodes that share a directory, only the first does. */
export function mountsToFill(mountsByNode: MountsByNode, node: string): readonly Mount[] {
  const all = [...mountsByNode].flatMap(([owner, mounts]) =>
    mounts.filter((mount) => !isBoundFile(mount, mounts)).map((mount) => ({ owner, mount })),
  );
  return all
    .filter(
      ({ mount: { sharedAs } }, i) =>
        sharedAs === undefined || all.findIndex(({ mount }) => mount.sharedAs === sharedAs) === i,
    )
    .flatMap(({ owner, mount }) => (owner === node && mount.copyOf !== undefined ? mount : []));
}

/** A copy in the container will not do for a file that nodes share, that a tmpfs would hide, or that would be saved with a volume. */
function isBoundFile({ kind, sharedAs, target }: Mount, mounts: readonly Mount[]): boolean {
  const isInside = mounts.some(
    (outer) => outer.kind !== 'directory' && target.startsWith(`${outer.target}/`),
  );
  return kind === 'file' && (sharedAs !== undefined || isInside);
}

/** By node. */
export type BoundFiles = ReadonlyMap<string, readonly Dockerode.MountSettings[]>;

interface FilesVolume {
  readonly name: string;
  /** Any image on the engine. Files reach a volume only through a container, which is never started. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
}

/** Copies such files into one volume of the run. Before version 26, Docker can mount a part of a volume only by its path. */
export async function prepareBoundFiles(
  engine: Engine,
  mountsByNode: MountsByNode,
  { name, image, labels }: FilesVolume,
): Promise<BoundFiles> {
  const files = [...mountsByNode]
    .flatMap(([node, mounts]) =>
      mounts.filter((mount) => isBoundFile(mount, mounts)).map((mount) => ({ node, mount })),
    )
    .map((file, index) => ({ ...file, key: file.mount.sharedAs ?? `own-${index}` }));
  if (files.length === 0) return new Map();
  await makeVolume(engine, { name, labels, isLimited: false });
  const { Mountpoint } = await engine.attempt(`prepare the volume ${name}`, async (docker) => {
    await docker.createContainer({
      name,
      Image: image,
      Labels: { ...labels },
      Entrypoint: ['true'],
      HostConfig: { NetworkMode: 'none', Mounts: [{ Type: 'volume', Source: name, Target: '/files' }] },
    });
    return docker.getVolume(name).inspect();
  });
  for (const [key, mount] of new Map(files.map((file) => [file.key, file.mount])))
    await copyIntoContainer(engine, name, { ...mount, target: `/files/${key}` });
  const bindsOf = (owner: string): readonly Dockerode.MountSettings[] =>
    files
      .filter(({ node }) => node === owner)
      .map(({ key, mount }) => ({ Type: 'bind', Source: `${Mountpoint}/${key}`, Target: mount.target }));
  return new Map([...mountsByNode.keys()].map((node) => [node, bindsOf(node)]));
}

/** The container does not have to be running. Owners and modes are kept, as in a bind mount. `busy` are mount points to leave out. */
export async function copyIntoContainer(
  engine: Engine,
  container: string,
  { kind, copyOf = '', target }: Mount,
  busy: readonly string[] = [],
): Promise<void> {
  const isLeftOut = (path: string): boolean =>
    holdsResults(join(copyOf, path)) || busy.includes(posix.join(target, path));
  const { create } = await import('tar');
  const isFile = kind === 'file';
  const archive = create(
    {
      cwd: isFile ? dirname(copyOf) : copyOf,
      filter: (path) => isFile || path === '.' || !isLeftOut(path),
      onWriteEntry(entry) {
        if (isFile) entry.path = target.slice(1);
      },
    },
    [isFile ? `./${basename(copyOf)}` : '.'],
  );
  await engine.attempt(
    `copy ${copyOf} into the container ${container}`,
    (docker) =>
      docker.getContainer(container).putArchive(Readable.from(archive), { path: isFile ? '/' : target }),
    copyTimeoutMs,
  );
  if (!isFile) await copyDirectoryAttributes(engine, container, copyOf, target);
}

/** The engine skips the entry `.` of an archive, which would leave the directory writable only for root. */
async function copyDirectoryAttributes(
  engine: Engine,
  container: string,
  source: string,
  target: string,
): Promise<void> {
  const { create } = await import('tar');
  const archive = create(
    {
      cwd: source,
      noDirRecurse: true,
      onWriteEntry(entry) {
        entry.path = `${posix.basename(target)}/`;
      },
    },
    ['.'],
  );
  const options = { path: posix.dirname(target), noOverwriteDirNonDir: true };
  await engine
    .attempt(`set the owner of ${target} in the container ${container}`, (docker) =>
      docker.getContainer(container).putArchive(Readable.from(archive), options),
    )
    // The target may be a symbolic link in the image, which must stay one.
    .catch(() => undefined);
}

// The mounts that a node's container has besides the volumes of its image. Each is a volume of the run or a file in the container,
// so nothing that a node writes reaches the host.

import { basename, dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { holdsResults } from '../../harness/core/images/mounted-files.ts';
import type { Mount, NodeContainer } from '../../harness/core/images/node-container.ts';
import type { Engine } from '../engine/engine.ts';

const copyTimeoutMs = 5 * 60_000;

/** The mounts whose files the node copies in. Of the nodes that share a directory, only the first does. */
export function mountsToFill(
  containers: Readonly<Record<string, NodeContainer>>,
  node: string,
): readonly Mount[] {
  const all = Object.entries(containers).flatMap(([owner, { mounts = [] }]) =>
    mounts.map((mount) => ({ owner, mount })),
  );
  return all
    .filter(
      ({ mount: { sharedAs } }, i) =>
        sharedAs === undefined || all.findIndex(({ mount }) => mount.sharedAs === sharedAs) === i,
    )
    .flatMap(({ owner, mount }) => (owner === node && mount.copyOf !== undefined ? mount : []));
}

/** The container does not have to be running. Owners and modes are kept, as in a bind mount. */
export async function copyIntoContainer(
  engine: Engine,
  container: string,
  { kind, copyOf = '', target }: Mount,
): Promise<void> {
  const { create } = await import('tar');
  const isFile = kind === 'file';
  const archive = create(
    {
      cwd: isFile ? dirname(copyOf) : copyOf,
      filter: (path) => isFile || path === '.' || !holdsResults(join(copyOf, path)),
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
}

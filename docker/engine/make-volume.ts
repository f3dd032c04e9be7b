// Creates the volume for a node's data. It survives the container and is removed with the run.

import type { Engine } from './engine.ts';

/** Small enough to fill quickly, but large enough for any run. */
export const limitedMiB = 64;

interface VolumeOptions {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** In memory with a size limit, so that it can be filled without affecting the machine. */
  readonly isLimited: boolean;
  /** The user and group ID of a limited volume's directory. Default: 0. */
  readonly ownerId?: number;
  /** A device with an ext4 file system, in place of the engine's disk. */
  readonly device?: string | undefined;
}

export async function makeVolume(
  engine: Engine,
  { name, labels, isLimited, ownerId = 0, device }: VolumeOptions,
): Promise<void> {
  const inMemory = {
    type: 'tmpfs',
    device: 'tmpfs',
    o: `size=${limitedMiB}m,uid=${ownerId},gid=${ownerId},mode=755`,
  };
  const DriverOpts = device === undefined ? (isLimited ? inMemory : {}) : { type: 'ext4', device };
  await engine.attempt(`create the volume ${name}`, (docker) =>
    docker.createVolume({ Name: name, Labels: { ...labels }, DriverOpts }),
  );
}

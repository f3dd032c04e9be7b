// Copies one of Faultline's binaries into a container. It goes through the engine's API, so it works with any image and with
// remote engines.

import { readFile } from 'node:fs/promises';
import { posix } from 'node:path';
import { architectureNamed } from '../../harness/core/process/architectures.ts';
import type { NativeBinary } from '../../harness/core/process/native-binary.ts';
import type { Engine } from '../engine/engine.ts';
import { tarball } from './tarball.ts';

/** `path` is absolute, and below `directory`, which must exist and be writable. The container does not have to be running. */
export async function copyBinary(
  engine: Engine,
  container: string,
  binary: NativeBinary,
  path: string,
  directory = '/',
): Promise<void> {
  const content = await readFile(binary.pathFor(architectureNamed(engine.facts.architecture) ?? 'x64'));
  const archive = tarball([{ path: posix.relative(directory, path), content, isExecutable: true }]);
  await engine.attempt(`copy ${binary.name} into the container ${container}`, (docker) =>
    docker.getContainer(container).putArchive(archive, { path: directory }),
  );
}

// Copies `faultline-clock` into containers. It goes through the engine's API, so it works with any image and with remote
// engines.

import { readFile } from 'node:fs/promises';
import { clockBinaryFor, whyNotBuilt } from '../../../harness/core/clock-skew/clock-binary.ts';
import { architectureNamed } from '../../../harness/core/process/architectures.ts';
import { clockBinaryInContainer } from '../../../harness/network/helper/protocol.ts';
import type { Engine } from '../../engine/engine.ts';
import { tarball } from '../../images/tarball.ts';

/** Why `faultline-clock` cannot run on this engine; undefined if it can. */
export function whyNoClockBinary({ facts }: Pick<Engine, 'facts'>): string | undefined {
  return whyNotBuilt(facts.architecture);
}

/** The container does not have to be running. */
export async function copyClockBinary(engine: Engine, container: string): Promise<void> {
  const content = await readFile(clockBinaryFor(architectureNamed(engine.facts.architecture) ?? 'x64'));
  const archive = tarball([{ path: clockBinaryInContainer.slice(1), content, isExecutable: true }]);
  await engine.attempt(`copy faultline-clock into the container ${container}`, (docker) =>
    docker.getContainer(container).putArchive(archive, { path: '/' }),
  );
}

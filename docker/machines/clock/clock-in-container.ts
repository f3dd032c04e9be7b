// Copies `faultline-clock` into containers.

import { faultlineClock } from '../../../harness/core/clock-skew/clock-binary.ts';
import { clockBinaryInContainer } from '../../../harness/network/helper/protocol.ts';
import type { Engine } from '../../engine/engine.ts';
import { copyBinary } from '../../images/copy-binary.ts';

/** Why `faultline-clock` cannot run on this engine; undefined if it can. */
export function whyNoClockBinary({ facts }: Pick<Engine, 'facts'>): string | undefined {
  return faultlineClock.whyNotBuilt(facts.architecture);
}

/** The container does not have to be running. */
export async function copyClockBinary(engine: Engine, container: string, directory = '/'): Promise<void> {
  await copyBinary(engine, container, faultlineClock, clockBinaryInContainer, directory);
}

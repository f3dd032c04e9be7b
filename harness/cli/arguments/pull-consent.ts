// `faultline doctor` downloads no image without the user's consent.

import type { Engine } from '../../../docker/engine/engine.ts';
import { baseToPull } from '../../../docker/images/base-image.ts';
import { canPrompt, confirm } from '../../terminal/prompt.ts';

export interface PullOptions {
  readonly baseImage: string | undefined;
  /** The user passed --yes. */
  readonly yes: boolean;
}

/** Returns the name of the base image if the engine lacks it and the user has not agreed to pull it. */
export async function declinedPull(
  engine: Engine,
  { baseImage, yes }: PullOptions,
): Promise<string | undefined> {
  if (yes) return undefined;
  const image = await baseToPull(engine, baseImage);
  if (image === undefined) return undefined;
  const isAgreed = canPrompt() && (await confirm(`Testing Docker needs the image ${image}. Pull it?`));
  return isAgreed ? undefined : image;
}

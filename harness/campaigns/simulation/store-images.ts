// Finds and unpacks the container images of a store that is about to be simulated.

import { unpackImage } from '../../../docker/unpack/image-cache.ts';
import type { NodeSoftware } from '../../core/environment.ts';
import type { UnpackedImage } from '../../core/images/image-config.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { systemOfConfig } from '../../plan/system-image.ts';
import { recordedSetup } from '../../simulator/recorded-setup.ts';
import type { SimulationFacts } from '../../simulator/simulation-facts.ts';

type ImageDigests = NonNullable<SimulationFacts['images']>;

interface Options {
  readonly note: (text: string) => void;
  readonly signal: AbortSignal;
}

/** All trials of a campaign run the same images, even if a tag moves meanwhile. */
const unpacked = new Map<string, Promise<UnpackedImage>>();

/** Oldest first; empty if the store has none. Throws UsageError and EnvironmentError. */
export async function unpackStoreImages(
  config: SavedConfig,
  options: Options,
): Promise<readonly UnpackedImage[]> {
  const found = (await systemOfConfig(config))?.software;
  const software: NodeSoftware = typeof found === 'object' ? found : {};
  const images: UnpackedImage[] = [];
  for (const [index, name] of (software.images ?? []).entries()) {
    const id = recordedSetup().imageIds?.[index];
    const key = JSON.stringify([name, id, software.dockerfile]);
    const image = unpacked.get(key) ?? unpackImage(name, software, { ...options, pinned: id });
    unpacked.set(key, image);
    image.catch(() => unpacked.delete(key));
    images.push(await image);
  }
  return images;
}

/** Describes each recorded image that a repeated run did not have. */
export function changedImages(recorded: ImageDigests = [], used: ImageDigests = []): readonly string[] {
  return recorded
    .filter(({ id }, index) => used[index]?.id !== id)
    .map(({ name, id }) => `the image ${name} (pull or load ${id} to replay the run)`);
}

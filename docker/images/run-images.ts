// Prepares the images of one run on all of its engines: the helper's and the nodes'.

import type { Engine } from '../engine/engine.ts';
import { copyImage } from './copy-image.ts';
import { ensureImage, ensureToolbox, type ImageOptions } from './image.ts';
import { ensureStoreImages, type StoreImage } from './store-image.ts';

export interface RunImages {
  readonly helper: string;
  /** The name of an image that Faultline built, or the store's own images, oldest first. */
  readonly nodes: string | readonly StoreImage[];
  /** Names and digests, for the run's record. */
  readonly versions: Readonly<Record<string, string>>;
}

/** Throws EnvironmentError. */
export async function prepareImages(
  [engine, ...others]: readonly [Engine, ...Engine[]],
  { software, ...options }: ImageOptions,
): Promise<RunImages> {
  const distribute = async (...names: readonly string[]) => {
    for (const name of new Set(names))
      await Promise.all(others.map((other) => copyImage(name, engine, other, options.note)));
  };
  if (software !== 'register' && software.images !== undefined) {
    const nodes = await ensureStoreImages(engine, software, options);
    const toolbox = await ensureToolbox(engine, options);
    const helper = await ensureImage(engine, { ...options, software: 'register', base: toolbox.name });
    await distribute(helper.name, ...nodes.map(({ id }) => id));
    return { helper: helper.name, nodes, versions: imageVersions(nodes) };
  }
  const helper = await ensureImage(engine, { ...options, software: 'register' });
  const { name, id, base } =
    software === 'register' ? helper : await ensureImage(engine, { ...options, software });
  await distribute(helper.name, name);
  const versions = { image: `${name} (${id})`, ...(base && { 'base image': `${base.name} (${base.id})` }) };
  return { helper: helper.name, nodes: name, versions };
}

/** `image` is the newest one, which is the one under test. */
export function imageVersions(
  images: readonly Pick<StoreImage, 'name' | 'id'>[],
): Readonly<Record<string, string>> {
  const [image = '', ...older] = images.map(({ name, id }) => `${name} (${id})`).toReversed();
  return { image, ...(older.length > 0 && { 'older images': older.join(', ') }) };
}

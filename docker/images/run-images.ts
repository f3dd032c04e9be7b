// Prepares the images of one run on all of its engines: the helper's and the nodes'.

import { defined } from '../../harness/core/defined.ts';
import type { Engine } from '../engine/engine.ts';
import { copyImage } from './copy-image.ts';
import { ensureImage, type ImageOptions } from './image.ts';
import { ensureStoreImages, type StoreImage } from './store-image.ts';

export interface RunImages {
  readonly helper: string;
  /** The store's own images, oldest first. */
  readonly own: readonly StoreImage[];
  /** The image that Faultline built for nodes that run none of those. */
  readonly plain: string;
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
    const helper = await ensureImage(engine, { ...options, software: 'register' });
    const { containers, packages, debian, dockerfile, context } = software;
    const needsPlain = containers !== undefined && (packages ?? debian ?? dockerfile) !== undefined;
    const plain = needsPlain
      ? await ensureImage(engine, {
          ...options,
          software: defined({ packages, debian, dockerfile, context }),
        })
      : helper;
    await distribute(helper.name, plain.name, ...nodes.map(({ id }) => id));
    return {
      helper: helper.name,
      own: nodes,
      plain: plain.name,
      versions: imageVersions(nodes, containers !== undefined),
    };
  }
  const helper = await ensureImage(engine, { ...options, software: 'register' });
  const { name, id, base } =
    software === 'register' ? helper : await ensureImage(engine, { ...options, software });
  await distribute(helper.name, name);
  const versions = { image: `${name} (${id})`, ...(base && { 'base image': `${base.name} (${base.id})` }) };
  return { helper: helper.name, own: [], plain: name, versions };
}

/** `image` is what is under test: the newest one, or with `hasRoles` all of them. */
export function imageVersions(
  images: readonly Pick<StoreImage, 'name' | 'id' | 'digest'>[],
  hasRoles = false,
): Readonly<Record<string, string>> {
  const texts = images.map(({ name, id, digest = id }) => `${name} (${digest})`);
  if (hasRoles) return { image: texts.join(', ') };
  const [image = '', ...older] = texts.toReversed();
  return { image, ...(older.length > 0 && { 'older images': older.join(', ') }) };
}

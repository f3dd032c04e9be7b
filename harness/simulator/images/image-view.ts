// Passes unpacked images into the simulation, under paths that are the same on every machine.

import { join } from 'node:path';
import type { UnpackedImage } from '../../core/images/image-config.ts';

const imagesVariable = 'FAULTLINE_IMAGES';

export interface ImageView {
  /** The simulator's flags that create the view. */
  readonly flags: readonly string[];
  /** For the controller's environment. */
  readonly variables: Readonly<Record<string, string>>;
}

/** The images as the controller sees them inside the simulation. */
export interface ShownImages {
  /** Oldest first. */
  readonly images: readonly UnpackedImage[];
  /** The simulator's binary, which starts a command in an image. */
  readonly launcher: string;
  /** The simulation's root directory. */
  readonly root: string;
}

export function imageView(images: readonly UnpackedImage[], simulator: string, root: string): ImageView {
  if (images.length === 0) return { flags: [], variables: {} };
  const pathOf = (index: number): string => join(root, 'host', `image-${index}`);
  const shown: ShownImages = {
    images: images.map((image, index) => ({ ...image, root: pathOf(index) })),
    launcher: join(root, 'host', 'enter-image'),
    root,
  };
  const mounts = images.flatMap((image, index) => ['--mount', image.root, pathOf(index)]);
  return {
    flags: [...mounts, '--mount', simulator, shown.launcher],
    variables: { [imagesVariable]: JSON.stringify(shown) },
  };
}

/** Undefined if the store has no image. */
export function readShownImages(): ShownImages | undefined {
  const text = process.env[imagesVariable];
  return text === undefined ? undefined : (JSON.parse(text) as ShownImages);
}

// Prepares the upper directory of a simulated node's overlay file system. All calls are synchronous, so that they take no part in
// the simulation's scheduling.

import { chmodSync, lchownSync, lstatSync, mkdirSync, type Stats, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export class WritableLayer {
  readonly #image: string;
  readonly #upper: string;

  /** Creates the directories that image-mounts.h describes. `image` is the unpacked image. */
  constructor(image: string, directory: string) {
    this.#image = image;
    this.#upper = join(directory, 'upper');
    for (const name of ['upper', 'work', 'root']) mkdirSync(join(directory, name), { recursive: true });
  }

  /** Makes an absolute path a directory. Directories that the image has keep their owner and mode. */
  addDirectory(path: string): void {
    const upper = join(this.#upper, path);
    if (statOf(upper) !== undefined) return;
    this.addDirectory(dirname(path));
    mkdirSync(upper);
    const lower = statOf(join(this.#image, path));
    if (lower?.isDirectory() === true) copyAttributes(lower, upper);
  }

  /** Hides whatever the image has at `path`. */
  addFile(path: string, text = ''): void {
    this.addDirectory(dirname(path));
    writeFileSync(join(this.#upper, path), text);
  }
}

/** Only root can change the owner. */
export function copyAttributes({ uid, gid, mode }: Pick<Stats, 'uid' | 'gid' | 'mode'>, path: string): void {
  if (process.getuid?.() === 0) lchownSync(path, uid, gid);
  if (!lstatSync(path).isSymbolicLink()) chmodSync(path, mode & 0o1777);
}

/** Does not follow links. Undefined if there is no such file. */
export function statOf(path: string): Stats | undefined {
  try {
    return lstatSync(path);
  } catch {
    return undefined;
  }
}

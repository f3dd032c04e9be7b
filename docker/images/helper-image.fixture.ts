// An image for tests to build on.

import type { Engine } from '../engine/engine.ts';
import { ensureImage, type Image } from './image.ts';

/** It has Node.js, BusyBox and every package that Faultline installs, so a build on it needs no network. */
export function helperImage(engine: Engine): Promise<Image> {
  return ensureImage(engine, { software: 'register', note: () => {}, signal: new AbortController().signal });
}

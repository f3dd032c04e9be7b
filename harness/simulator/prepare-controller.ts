// Replaces globals of the controller's process inside the simulator, before the adapter is loaded.

import { Stream } from '../core/random.ts';
import { captureAdapterOutput } from './adapter-output.ts';
import { lightFetch } from './fetch/light-fetch.ts';
import { seedCrypto } from './seeded-crypto.ts';

const nodeFetch = fetch;

/** Called before each run. `Math.random` and `crypto` then give the same numbers, however many runs the process has made. */
export function prepareController(seed: number): void {
  const random = Stream.of(seed).fork('Math.random').source();
  Math.random = () => random.next();
  seedCrypto(Stream.of(seed).fork('crypto').source());
  captureAdapterOutput();
  globalThis.fetch = lightFetch(nodeFetch);
}

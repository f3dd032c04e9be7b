// Copies an image from one engine to another through this process, so that all nodes run the same one.

import { text } from 'node:stream/consumers';
import { EnvironmentError } from '../../harness/core/errors.ts';
import type { Engine } from '../engine/engine.ts';
import { nameOf } from '../engine/hosts.ts';
import { imageOnEngine } from './base-image.ts';
import { errorOf, type ProgressEvent } from './build-progress.ts';

/** Generous enough for a slow connection. */
const copyTimeoutMs = 15 * 60_000;

/** Does nothing if the image already exists, since its name includes the digest of its contents. */
export async function copyImage(
  name: string,
  from: Engine,
  to: Engine,
  note: (text: string) => void,
): Promise<void> {
  if ((await imageOnEngine(to, name)) !== undefined) return;
  if (from.facts.architecture !== to.facts.architecture) {
    throw new EnvironmentError(
      `the Docker engines at ${nameOf(from)} (${from.facts.architecture}) and ${nameOf(to)} (${to.facts.architecture}) cannot run the same image; use engines with the same architecture`,
    );
  }
  note(`copying the image ${name} to ${nameOf(to)}`);
  const image = await from.attempt(`read the image ${name}`, (docker) => docker.getImage(name).get());
  const output = await loadImage(to, image, `copy the image ${name} to ${nameOf(to)}`);
  if ((await imageOnEngine(to, name)) === undefined)
    throw new EnvironmentError(
      `the image ${name} is missing on ${nameOf(to)} after it was copied${loadReason(output)}`,
    );
}

/** Sends an image archive to the engine, and returns the engine's output. `what` completes "could not …". */
export function loadImage(engine: Engine, archive: NodeJS.ReadableStream, what: string): Promise<string> {
  return engine.attempt(what, async (docker) => text(await docker.loadImage(archive)), copyTimeoutMs);
}

/** The engine's error in the output of `loadImage`, as ` (REASON)`. Empty if there is none. */
export function loadReason(output: string): string {
  const events = output.split('\n').filter((line) => /^\{"error.*\}\s*$/.test(line));
  const [reason] = events.map((line) => errorOf(JSON.parse(line) as ProgressEvent));
  return reason === undefined ? '' : ` (${reason.replaceAll(/\s+/g, ' ')})`;
}

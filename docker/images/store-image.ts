// Finds the images that a store ships, which nodes run unmodified: on the engine, in a registry, in an archive, or by building one.

import { createReadStream } from 'node:fs';
import type { NodeSoftware } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { handover } from '../../harness/core/handover.ts';
import { type ImageConfig, parseImageConfig } from '../../harness/core/images/image-config.ts';
import { isImageArchive } from '../../harness/core/images/image-name.ts';
import { Engine } from '../engine/engine.ts';
import { archiveDigest } from '../unpack/image-archive.ts';
import { imageOnEngine, pullImage } from './base-image.ts';
import { loadImage, loadReason } from './copy-image.ts';
import { buildDockerfile, type ImageOptions } from './image.ts';

export interface StoreImage {
  /** As the adapter or `--image` names it. */
  readonly name: string;
  /** The image ID, `sha256:…`. */
  readonly id: string;
  /** Set for an archive, whose image has this digest on every engine and in the simulator, whatever its ID. */
  readonly digest?: string;
  readonly config: ImageConfig;
}

type Options = Omit<ImageOptions, 'software'>;

/** The images in the order of `software.images`. Throws EnvironmentError. */
export async function ensureStoreImages(
  engine: Engine,
  software: NodeSoftware,
  options: Options,
): Promise<readonly StoreImage[]> {
  const found: StoreImage[] = [];
  for (const name of software.images ?? [])
    found.push(await ensureStoreImage(engine, name, software, options));
  return found;
}

/** `name` is one of `software.images`. Throws EnvironmentError. */
export async function ensureStoreImage(
  engine: Engine,
  name: string,
  { images = [], dockerfile, context, builds = {}, containers }: NodeSoftware,
  options: Options,
): Promise<StoreImage> {
  const isLastBuilt = dockerfile !== undefined && containers === undefined && name === images.at(-1);
  const build = isLastBuilt ? { dockerfile, context } : new Map(Object.entries(builds)).get(name);
  const digest = !build && isImageArchive(name) ? await archiveDigest(name, options.signal) : undefined;
  const find = (): Promise<string> =>
    digest ? loadArchive(engine, name, digest, options) : findOrPull(engine, name, options);
  const id =
    handover()?.images[name] ?? (build ? (await buildDockerfile(engine, build, options)).id : await find());
  const { Config } = await engine.attempt(`inspect the image ${name}`, (docker) =>
    docker.getImage(id).inspect(),
  );
  return { name, id, ...(digest && { digest }), config: parseImageConfig(Config ?? {}) };
}

/** Undefined if there is no engine, or it lacks the image. Pulls nothing. */
export async function localImageConfig(name: string): Promise<ImageConfig | undefined> {
  const openTimeoutMs = 3_000;
  try {
    const engine = await Engine.open(openTimeoutMs);
    const found = await engine.find(`inspect the image ${name}`, (docker) => docker.getImage(name).inspect());
    return found && parseImageConfig(found.Config ?? {});
  } catch (error) {
    if (error instanceof EnvironmentError) return undefined;
    throw error;
  }
}

async function findOrPull(engine: Engine, name: string, { note, signal }: Options): Promise<string> {
  const present = await imageOnEngine(engine, name);
  if (present !== undefined) return present.id;
  note(`pulling the image ${name}`);
  const reason = await pullImage(engine, name, signal);
  const pulled = await imageOnEngine(engine, name);
  if (pulled !== undefined) return pulled.id;
  signal.throwIfAborted();
  throw new EnvironmentError(
    `the image ${name} is not on the Docker engine and cannot be pulled (${reason}); run docker login if its registry is private, or build it first: docker build -t ${name} .`,
  );
}

async function loadArchive(engine: Engine, path: string, digest: string, { note }: Options): Promise<string> {
  if ((await imageOnEngine(engine, digest)) !== undefined) return digest;
  note(`loading the image ${path}`);
  const output = await loadImage(engine, createReadStream(path), `load the image ${path}`);
  // With the containerd image store, the ID is not the configuration's digest.
  const loadedName = /Loaded image(?: ID)?: ([^\s"\\]+)/.exec(output)?.[1] ?? digest;
  const loaded = (await imageOnEngine(engine, digest)) ?? (await imageOnEngine(engine, loadedName));
  if (loaded !== undefined) return loaded.id;
  throw new EnvironmentError(
    `the Docker engine could not load ${path}${loadReason(output)}; Docker before version 25 reads only archives from "docker save"`,
  );
}

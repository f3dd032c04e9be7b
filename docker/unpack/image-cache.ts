// Unpacks images into root file systems for the simulator. Each is unpacked once, and cached by its digest.

import { createHash } from 'node:crypto';
import { createReadStream, existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { NodeSoftware } from '../../harness/core/environment.ts';
import { errorText } from '../../harness/core/error-text.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import type { ImageConfig, UnpackedImage } from '../../harness/core/images/image-config.ts';
import { isImageArchive } from '../../harness/core/images/image-name.ts';
import { imageArchitecture } from '../../harness/core/process/architectures.ts';
import { identityOf } from '../../harness/core/process/os-process.ts';
import { Engine } from '../engine/engine.ts';
import { imageOnEngine } from '../images/base-image.ts';
import { ensureStoreImage } from '../images/store-image.ts';
import { applyLayer } from './apply-layer.ts';
import { MissingMemberError } from './archive-members.ts';
import { readImageArchive, unreadableImage } from './image-archive.ts';
import { SizeLimit } from './size-limit.ts';
import { markInUse, trimCache } from './trim-cache.ts';

export interface UnpackOptions {
  /** The digest that an earlier run recorded. It is preferred to whatever the name refers to now, if it is available. */
  readonly pinned?: string | undefined;
  readonly note: (text: string) => void;
  readonly signal: AbortSignal;
}

interface Source {
  /** Changes whenever the content does, and is known without reading it. */
  readonly key: string;
  /** The engine's ID for the image, which runs in Docker record too. In the containerd image store, it is a manifest's digest. */
  readonly id?: string;
  open(): Promise<AsyncIterable<Buffer | string>>;
}

const digestPattern = /^sha256:[0-9a-f]{64}$/;

export function imageCacheDirectory(): string {
  return join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'faultline', 'images');
}

/** `name` is one of `software.images`. Throws UsageError for a bad image, and EnvironmentError if it is not available. */
export async function unpackImage(
  name: string,
  software: NodeSoftware,
  options: UnpackOptions,
): Promise<UnpackedImage> {
  const { pinned = '' } = options;
  const kept = (await cached(name, pinned)) ?? (await cachedFrom(name, { key: pinned, id: pinned }));
  if (kept !== undefined) return kept;
  const source = await (isImageArchive(name) ? archiveSource(name) : engineSource(name, software, options));
  const known = await cachedFrom(name, source);
  if (known !== undefined) return known;
  options.note(`unpacking the image ${name}`);
  const image = await unpack(name, source, options.signal);
  await writeFile(aliasOf(source.key), image.id);
  await markInUse(directoryOf(image.id));
  await trimCache(imageCacheDirectory(), new SizeLimit().maxBytes);
  return { ...image, id: source.id ?? image.id };
}

/** Returns how many images the cache held. */
export async function clearImageCache(): Promise<number> {
  const names = await readdir(imageCacheDirectory()).catch(() => []);
  await rm(imageCacheDirectory(), { recursive: true, force: true });
  return names.filter((name) => digestPattern.test(`sha256:${name}`)).length;
}

async function cached(name: string, id: string | undefined): Promise<UnpackedImage | undefined> {
  if (id === undefined || !digestPattern.test(id)) return undefined;
  const text = await readFile(join(directoryOf(id), 'config.json'), 'utf8').catch(() => undefined);
  if (text === undefined) return undefined;
  await markInUse(directoryOf(id));
  const config = JSON.parse(text) as ImageConfig;
  // An entry that lacks a part of the configuration counts as missing, so the image is unpacked again.
  return Object.hasOwn(config, 'healthTiming')
    ? { name, id, config, root: join(directoryOf(id), 'root') }
    : undefined;
}

async function cachedFrom(
  name: string,
  { key, id }: Omit<Source, 'open'>,
): Promise<UnpackedImage | undefined> {
  const image = await cached(name, await readFile(aliasOf(key), 'utf8').catch(() => undefined));
  return image && { ...image, id: id ?? image.id };
}

/** The file that holds the digest of a source's image. */
function aliasOf(key: string): string {
  return join(imageCacheDirectory(), `source-${createHash('sha256').update(key).digest('hex')}`);
}

function directoryOf(id: string): string {
  return join(imageCacheDirectory(), id.replace('sha256:', ''));
}

async function archiveSource(path: string): Promise<Source> {
  const { size, mtimeMs, ctimeMs } = await stat(path).catch((error: unknown) => {
    throw unreadableImage(path, error);
  });
  return { key: `${path} ${size} ${mtimeMs} ${ctimeMs}`, open: async () => createReadStream(path) };
}

async function engineSource(name: string, software: NodeSoftware, options: UnpackOptions): Promise<Source> {
  const engine = await Engine.open().catch((error: unknown) => {
    throw new EnvironmentError(
      `cannot read the image ${name}: ${errorText(error)}. Without an engine, pass an archive from "docker save": --image ./FILE.tar`,
      { cause: error },
    );
  });
  const { pinned = '' } = options;
  const kept = digestPattern.test(pinned) ? await imageOnEngine(engine, pinned) : undefined;
  const { id } = kept ?? (await ensureStoreImage(engine, name, software, options));
  const exportTimeoutMs = 15 * 60_000;
  return {
    key: id,
    id,
    open: () =>
      engine.attempt(`read the image ${name}`, (docker) => docker.getImage(id).get(), exportTimeoutMs),
  };
}

async function unpack(name: string, source: Source, signal: AbortSignal): Promise<UnpackedImage> {
  // Other users must not reach the files, which may be writable by everyone.
  await mkdir(imageCacheDirectory(), { recursive: true, mode: 0o700 });
  await removeAbandoned();
  const work = await mkdtemp(join(imageCacheDirectory(), `unpacking-${process.pid}-`));
  try {
    const archive = await readImageArchive(await source.open(), work, signal);
    const { digest: id, config } = archive;
    const platform = `linux/${imageArchitecture()}`;
    if (archive.platform !== platform)
      throw new Error(`it is built for ${archive.platform}, but this machine simulates only ${platform}`);
    const image = { name, id, config, root: join(directoryOf(id), 'root') };
    const configFile = join(work, 'config.json');
    await writeFile(configFile, JSON.stringify(config));
    if (existsSync(directoryOf(id))) {
      await rename(configFile, join(directoryOf(id), 'config.json'));
      return image;
    }
    const root = join(work, 'image', 'root');
    await mkdir(root, { recursive: true, mode: 0o755 });
    const limit = new SizeLimit();
    for (const [index, { file, digest }] of archive.layers.entries()) {
      if ((await applyLayer(file, root, limit, signal)) !== digest)
        throw new Error(`layer ${index + 1} does not match its digest, so the archive is damaged`);
    }
    await rename(configFile, join(work, 'image', 'config.json'));
    await rename(join(work, 'image'), directoryOf(id)).catch((error: unknown) => {
      // Another process may have unpacked the same image meanwhile.
      if (!existsSync(directoryOf(id))) throw error;
    });
    return image;
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof MissingMemberError && source.id !== undefined) throw incompleteExport(name, error);
    throw error instanceof EnvironmentError ? error : unreadableImage(name, error);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** The containerd image store does not download a layer that it has already unpacked for another image (moby/moby#49784). */
function incompleteExport(name: string, error: MissingMemberError): EnvironmentError {
  return new EnvironmentError(
    `the Docker engine exported an incomplete image for ${name}: ${error.message}. Its containerd image store does that if another image has the same layers, compressed differently (moby/moby#49784). Remove both images with "docker rmi" and pull or build this one again, or use --env docker`,
    { cause: error },
  );
}

/** Removes what killed processes were unpacking. The age spares processes in other containers that share the cache. */
async function removeAbandoned(): Promise<void> {
  const minAgeMs = 15 * 60_000;
  for (const name of await readdir(imageCacheDirectory())) {
    const pid = /^unpacking-(\d+)-/.exec(name)?.[1];
    if (pid === undefined || identityOf(Number(pid)) !== undefined) continue;
    const path = join(imageCacheDirectory(), name);
    const modifiedMs = (await stat(path).catch(() => undefined))?.mtimeMs ?? 0;
    if (Date.now() - modifiedMs > minAgeMs) await rm(path, { recursive: true, force: true });
  }
}

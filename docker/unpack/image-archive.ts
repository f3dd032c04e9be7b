// Reads an image archive, in the format of `docker save` or as an OCI image layout.

import { createHash } from 'node:crypto';
import { appendFileSync, createReadStream, readFileSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import * as v from 'valibot';
import { errorText } from '../../harness/core/error-text.ts';
import { UsageError } from '../../harness/core/errors.ts';
import { type ImageConfig, parseImageConfig } from '../../harness/core/images/image-config.ts';
import { Members } from './archive-members.ts';
import { findManifest } from './find-manifest.ts';
import { SizeLimit } from './size-limit.ts';
import { readTar } from './tar-entries.ts';

export interface ImageArchive {
  /** The digest of the configuration, which Docker calls the image ID. It covers the content of every layer. */
  readonly digest: string;
  readonly config: ImageConfig;
  /** Such as `linux/amd64`. */
  readonly platform: string;
  /** Lowest first. `digest` identifies the uncompressed layer. */
  readonly layers: readonly { readonly file: string; readonly digest: string }[];
}

const texts = v.nullish(v.array(v.string()));
const configSchema = v.object({
  os: v.optional(v.string(), 'linux'),
  architecture: v.optional(v.string(), 'amd64'),
  config: v.nullish(
    v.object({
      Entrypoint: texts,
      Cmd: texts,
      Env: texts,
      User: v.nullish(v.string()),
      WorkingDir: v.nullish(v.string()),
      Volumes: v.nullish(v.record(v.string(), v.unknown())),
      ExposedPorts: v.nullish(v.record(v.string(), v.unknown())),
      StopSignal: v.nullish(v.string()),
      Healthcheck: v.nullish(v.object({ Test: v.nullish(v.array(v.string())) })),
    }),
    {},
  ),
  rootfs: v.object({ diff_ids: v.nullish(v.array(v.string()), []) }),
});

/** Copies the archive's members into `directory`. Throws an error whose message completes "cannot read the image: …". */
export async function readImageArchive(
  source: AsyncIterable<Buffer | string>,
  directory: string,
  signal: AbortSignal,
): Promise<ImageArchive> {
  const members = await extractMembers(source, directory, signal);
  const { config: configName, layers } = findManifest(members);
  const { os, architecture, config, rootfs } = members.json(configName, configSchema);
  if (layers.length !== rootfs.diff_ids.length)
    throw new Error(
      `its manifest has ${layers.length} layers, but its configuration has ${rootfs.diff_ids.length}`,
    );
  return {
    digest: `sha256:${createHash('sha256')
      .update(readFileSync(members.file(configName)))
      .digest('hex')}`,
    config: parseImageConfig(config),
    platform: `${os}/${architecture}`,
    layers: layers.map((name, index) => ({ file: members.file(name), digest: rootfs.diff_ids[index] ?? '' })),
  };
}

/** The ID of the image in an archive. Throws UsageError. */
export async function archiveDigest(path: string, signal: AbortSignal): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-image-'));
  try {
    return (await readImageArchive(createReadStream(path), directory, signal)).digest;
  } catch (error) {
    signal.throwIfAborted();
    throw unreadableImage(path, error);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

export function unreadableImage(name: string, error: unknown): UsageError {
  const isDirectory = (Object(error) as NodeJS.ErrnoException).code === 'EISDIR';
  const reason = isDirectory ? 'it is a directory; pack it with tar first' : errorText(error);
  return new UsageError(`cannot read the image ${name}: ${reason}`, { cause: error });
}

async function extractMembers(
  source: AsyncIterable<Buffer | string>,
  directory: string,
  signal: AbortSignal,
): Promise<Members> {
  const members = new Members();
  const limit = new SizeLimit();
  let count = 0;
  await readTar(
    source,
    ({ path, type, linkpath = '', size }) => {
      const name = posix.join('/', path);
      limit.add(size);
      // `docker save` stores a repeated layer as a link to the first.
      if (type === 'SymbolicLink') members.links.set(name, posix.resolve(posix.dirname(name), linkpath));
      if (type === 'Link') members.links.set(name, posix.join('/', linkpath));
      if (type !== 'File' && type !== 'OldFile') return undefined;
      const file = join(directory, String(count++));
      members.files.set(name, file);
      writeFileSync(file, '');
      return { write: (chunk) => appendFileSync(file, chunk), end: () => undefined };
    },
    signal,
  );
  return members;
}

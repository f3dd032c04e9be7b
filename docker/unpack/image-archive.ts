// Reads an image archive, in the format of `docker save` or as an OCI image layout.

import { createHash } from 'node:crypto';
import { appendFileSync, createReadStream, readFileSync, statSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import * as v from 'valibot';
import { errorText } from '../../harness/core/error-text.ts';
import { UsageError } from '../../harness/core/errors.ts';
import { type ImageConfig, parseImageConfig } from '../../harness/core/images/image-config.ts';
import { SizeLimit } from './size-limit.ts';
import { readTar } from './tar-entries.ts';

export interface ImageArchive {
  /** The digest of the configuration, which Docker calls the image ID. It covers the content of every layer. */
  readonly digest: string;
  readonly config: ImageConfig;
  /** Such as `linux/amd64`. */
  readonly platform: string;
  /** Lowest first. `digest` is that of the uncompressed layer. */
  readonly layers: readonly { readonly file: string; readonly digest: string }[];
}

const maxJsonBytes = 16 * 2 ** 20;
const maxIndexDepth = 4;

const texts = v.nullish(v.array(v.string()));
const configSchema = v.object({
  os: v.optional(v.string(), 'linux'),
  architecture: v.optional(v.string(), 'amd64'),
  config: v.nullish(
    v.object({
      Entrypoint: texts,
      Cmd: texts,
      Env: texts,
      User: v.optional(v.string()),
      WorkingDir: v.optional(v.string()),
      Volumes: v.nullish(v.record(v.string(), v.unknown())),
      ExposedPorts: v.nullish(v.record(v.string(), v.unknown())),
      StopSignal: v.nullish(v.string()),
      Healthcheck: v.nullish(v.object({ Test: v.nullish(v.array(v.string())) })),
    }),
    {},
  ),
  rootfs: v.object({ diff_ids: v.nullish(v.array(v.string()), []) }),
});
const savedSchema = v.array(v.object({ Config: v.string(), Layers: v.nullish(v.array(v.string()), []) }));
const descriptor = v.object({
  digest: v.string(),
  platform: v.optional(v.object({ os: v.string(), architecture: v.string() })),
});
const ociSchema = v.union([
  v.object({ manifests: v.array(descriptor) }),
  v.object({ config: descriptor, layers: v.array(descriptor) }),
]);

/** The archive's members by name. They are stored under numbers, so their names never reach the file system. */
class Members {
  readonly files = new Map<string, string>();
  readonly links = new Map<string, string>();

  find(name: string): string | undefined {
    const normal = posix.join('/', name);
    return this.files.get(this.links.get(normal) ?? normal);
  }

  file(name: string): string {
    const file = this.find(name);
    if (file === undefined) throw new Error(`it lacks ${name}`);
    return file;
  }

  json<Schema extends v.GenericSchema>(name: string, schema: Schema): v.InferOutput<Schema> {
    const file = this.file(name);
    if (statSync(file).size > maxJsonBytes) throw new Error(`its ${name} is too large`);
    try {
      return v.parse(schema, JSON.parse(readFileSync(file, 'utf8')));
    } catch (error) {
      throw new Error(`its ${name} is invalid: ${errorText(error)}`, { cause: error });
    }
  }
}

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

/** The member names of the image's configuration and layers. */
function findManifest(members: Members): { readonly config: string; readonly layers: readonly string[] } {
  if (members.find('manifest.json') !== undefined) {
    const images = members.json('manifest.json', savedSchema);
    const { Config, Layers } = onlyImage(images, ({ Config: name }) => name);
    return { config: Config, layers: Layers };
  }
  if (members.find('index.json') === undefined)
    throw new Error(
      'it has neither manifest.json nor index.json; create it with "docker save", not "docker export"',
    );
  const blob = ({ digest }: { readonly digest: string }) => `blobs/${digest.replace(':', '/')}`;
  let name = 'index.json';
  for (let depth = 0; depth < maxIndexDepth; depth++) {
    const found = members.json(name, ociSchema);
    if ('layers' in found) return { config: blob(found.config), layers: found.layers.map(blob) };
    const present = found.manifests.filter((each) => members.find(blob(each)) !== undefined);
    const native = present.filter(({ platform }) => (platform?.architecture ?? 'amd64') === 'amd64');
    // Attestations have the platform unknown/unknown.
    const candidates =
      native.length > 0 ? native : present.filter(({ platform }) => platform?.os !== 'unknown');
    name = blob(onlyImage(candidates, ({ digest }) => digest));
  }
  throw new Error('its indexes are nested too deeply');
}

function onlyImage<T>(images: readonly T[], idOf: (image: T) => string): T {
  const [first] = images;
  const { size } = new Set(images.map(idOf));
  if (first === undefined || size > 1) throw new Error(`it contains ${size} images; save exactly one`);
  return first;
}

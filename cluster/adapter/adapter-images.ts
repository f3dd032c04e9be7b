// Decides which container image runs each version of an adapter's store.

import { readFileSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import type { NodeSoftware } from '../../harness/core/environment.ts';
import { UsageError } from '../../harness/core/errors.ts';
import { isImageArchive, isImageName, parseImageReference } from '../../harness/core/images/image-name.ts';
import type { Store } from './adapter.ts';

type Fields = Pick<Store, 'name' | 'image' | 'versions' | 'packages' | 'debian' | 'dockerfile' | 'context'>;

export interface AdapterSoftware {
  readonly software?: NodeSoftware;
  /** The version names, oldest first; empty if the store has only one version. */
  readonly versions: readonly string[];
  /** Undefined if the nodes run no image of the store's own. */
  readonly imageOf: (version: string) => string | undefined;
}

/** Whether an entry of `versions` names a whole image rather than a tag. */
export function isImageVersion(version: string): boolean {
  return (/[:/@]/.test(version) || isImageArchive(version)) && isImageName(version);
}

/**
 * `directory` contains the adapter. `override`, the value of `--image`, replaces the newest version's image. Throws UsageError.
 */
export function adapterSoftware(store: Fields, directory = '.', override?: string): AdapterSoftware {
  if (override !== undefined && !isImageName(override))
    throw new UsageError(
      `--image: "${override}" is not an image name, such as my-store:1.4 or ./my-store.tar`,
    );
  const { packages, debian, versions: listed = [] } = store;
  const build = override === undefined ? buildOf(store, directory) : undefined;
  const locate = (name: string, from = directory) => (isImageArchive(name) ? resolve(from, name) : name);
  const isBuiltWhole = build !== undefined && packages === undefined && isWholeImage(build.dockerfile);
  const newest = override === undefined ? undefined : locate(override, '.');
  const own = store.image ?? (isBuiltWhole ? basename(build.dockerfile) : undefined);
  if (newest === undefined && own === undefined && !listed.some(isImageVersion)) {
    const software = { ...(packages && { packages }), ...(debian && { debian }), ...build };
    return { ...((packages ?? debian ?? build) && { software }), versions: listed, imageOf: () => undefined };
  }
  const images = new Map<string, string>();
  for (const entry of entriesOf(store)) {
    const version = isImageVersion(entry) ? versionName(entry) : entry;
    if (images.has(version))
      throw new UsageError(
        `${store.name}: two entries of versions are both named ${version}; use different tags`,
      );
    images.set(version, locate(imageOfEntry(entry, store) ?? newest ?? own ?? missingImage(store, entry)));
  }
  const last = [...images.keys()].at(-1) ?? '';
  images.set(last, newest ?? images.get(last) ?? locate(own ?? ''));
  return {
    software: { images: [...new Set([...images.values()].reverse())].reverse(), ...build },
    versions: listed.length === 0 ? [] : [...images.keys()],
    imageOf: (version) => images.get(version),
  };
}

/** `versions`, followed by `image` if that names a version which is not listed. */
function entriesOf({ name, image, versions = [] }: Fields): readonly string[] {
  if (image === undefined || versions.length === 0 || !namesVersion(image)) return versions;
  const names = versions.map((entry) => (isImageVersion(entry) ? versionName(entry) : entry));
  const index = names.indexOf(versionName(image));
  if (index < 0) return [...versions, image];
  if (index === names.length - 1) return versions.with(index, image);
  throw new UsageError(
    `${name}: the image is ${image}, but versions lists ${names.at(-1)} as the newest; give the image that tag, or end versions with ${versionName(image)}`,
  );
}

function namesVersion(image: string): boolean {
  const reference = parseImageReference(image);
  return reference === undefined || (reference.tag ?? reference.digest) !== undefined;
}

function imageOfEntry(entry: string, { image }: Fields): string | undefined {
  if (isImageVersion(entry)) return entry;
  const repository = image === undefined ? undefined : parseImageReference(image)?.repository;
  return repository && `${repository}:${entry}`;
}

function missingImage({ name }: Fields, version: string): never {
  throw new UsageError(
    `${name}: the version ${version} has no image; write it as my-store:${version}, or set image: 'my-store'`,
  );
}

/** The tag, the start of the digest, or the archive's file name, as a name that `upgrade:A..B` accepts. */
function versionName(image: string): string {
  const reference = parseImageReference(image);
  if (reference !== undefined) return reference.tag ?? reference.digest?.slice(7, 19) ?? 'latest';
  return basename(image)
    .replace(/\.(?:tar|tar\.gz|tgz)$/, '')
    .replaceAll(/[^\w.+-]|\.\.+/g, '-');
}

function buildOf({ dockerfile, context }: Fields, directory: string) {
  if (dockerfile === undefined) return undefined;
  const path = resolve(directory, dockerfile);
  return { dockerfile: path, context: context === undefined ? dirname(path) : resolve(directory, context) };
}

/** Whether the Dockerfile's last stage is a finished image, rather than a base that provides tools. */
function isWholeImage(dockerfile: string): boolean {
  let text: string;
  try {
    text = readFileSync(dockerfile, 'utf8');
  } catch {
    // The environments that build it report this.
    return false;
  }
  const lastStage = text.split(/^\s*FROM\s/im).at(-1) ?? '';
  return /^\s*ENTRYPOINT\s+(?!\[\s*\])/im.test(lastStage) || /^.*(?:\bscratch\b|distroless)/.test(lastStage);
}

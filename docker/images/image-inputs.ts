// An image's inputs: its base, a Dockerfile and the files that it copies. Their digest is the image's tag, so it is rebuilt
// only after a change.

import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { entriesBelow } from '../../harness/core/entries-below.ts';
import type { NodeSoftware } from '../../harness/core/environment.ts';
import { UsageError } from '../../harness/core/errors.ts';
import { scriptPath } from '../../harness/core/process/script-path.ts';
import { type PackedFile, tarball } from './tarball.ts';

/** A node's software: the built-in servers, or a system under test. */
export type Software = 'register' | NodeSoftware;

export interface BuildInputs {
  readonly dockerfile: string;
  /** The files of the build context, sorted by path. */
  readonly files: readonly PackedFile[];
}

/** Only the register's image contains Faultline's bundles. */
export async function imageInputs(software: Software): Promise<BuildInputs> {
  if (software === 'register') {
    const dockerfile = await readFile(besideDist('docker/Dockerfile'), 'utf8');
    return { dockerfile, files: await binaryFiles() };
  }
  const { packages = [] } = software;
  const wrong = packages.find((name) => !/^[a-z0-9][a-z0-9+.-]+$/.test(name));
  if (wrong !== undefined) throw new UsageError(`"${wrong}" is not a valid Debian package name`);
  const template = await readFile(besideDist('docker/system.Dockerfile'), 'utf8');
  const dockerfile = template.replace("ARG PACKAGES=''", `ARG PACKAGES='${packages.join(' ')}'`);
  return { dockerfile, files: [] };
}

/** The inputs of an image from a user's Dockerfile. */
export async function ownInputs(path: string): Promise<BuildInputs & { readonly defaultBase?: string }> {
  const dockerfile = await readFile(path, 'utf8').catch((error: Error) => {
    throw new UsageError(`cannot read the Dockerfile ${path}: ${error.message}`);
  });
  const defaultBase = /^ARG BASE=(\S+)$/m.exec(dockerfile)?.[1];
  return { dockerfile, files: [], ...(defaultBase === undefined ? {} : { defaultBase }) };
}

/** Hexadecimal. Uses the id of the base image, since its name may later refer to another one. */
export function inputsDigest(inputs: BuildInputs, baseId: string): string {
  const hash = createHash('sha256');
  const add = (part: string | Buffer) => hash.update(`${Buffer.byteLength(part)}:`).update(part);
  add(baseId);
  add(inputs.dockerfile);
  for (const { path, content } of inputs.files) {
    add(path);
    add(content);
  }
  return hash.digest('hex');
}

/** The build context as a tar archive. */
export function contextOf(inputs: BuildInputs): Buffer {
  return tarball([{ path: 'Dockerfile', content: Buffer.from(inputs.dockerfile) }, ...inputs.files]);
}

/** The path of a file beside `dist/`, in the repository or in the installed package. */
export function besideDist(path: string): string {
  return scriptPath(`../${path}`);
}

async function binaryFiles(): Promise<BuildInputs['files']> {
  const directory = scriptPath('programs');
  const found = await entriesBelow(directory);
  const paths = found.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
  const files = paths.sort().map(async (path) => ({
    path: `program/dist/${relative(directory, path).split(sep).join('/')}`,
    content: await readFile(path),
  }));
  const manifest = { path: 'program/package.json', content: Buffer.from('{"type":"module"}\n') };
  return [manifest, ...(await Promise.all(files))];
}

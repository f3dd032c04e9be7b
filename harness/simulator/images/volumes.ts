// Creates the directories and files that a simulated container mounts. All calls are synchronous, so that they take no part in
// the simulation's scheduling.

import {
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { dataVolumeOf, type UnpackedImage } from '../../core/images/image-config.ts';
import { holdsResults } from '../../core/images/mounted-files.ts';
import type { Mount } from '../../core/images/node-container.ts';
import { resolveInRoot } from '../../core/images/resolve-in-root.ts';
import { copyAttributes, statOf, type WritableLayer } from './writable-layer.ts';

/** Shows the simulator's `source` at `target` in the container. */
export interface Bind {
  readonly source: string;
  readonly target: string;
  readonly isTmpfs?: boolean;
  readonly flags?: readonly ('ro' | 'noexec')[];
}

interface Directories {
  /** The node's own directory. */
  readonly directory: string;
  readonly dataDirectory: string;
  /** Holds the mounts that several nodes share. */
  readonly sharedDirectory: string;
  /** Holds the node's tmpfs mounts, which no disk fault reaches. */
  readonly tmpfsDirectory: string;
}

/** Fills the image's volumes and the container's mounts, and creates their mount points and the working directory. Outer ones come first. */
export function prepareVolumes(
  { root, config }: UnpackedImage,
  mounts: readonly Mount[],
  upper: WritableLayer,
  directories: Directories,
  otherMountPoints: readonly string[] = [],
): readonly Bind[] {
  const inImage = (path: string): string => posix.resolve('/', resolveInRoot(root, path).slice(root.length));
  const ofImage = config.volumes.map((target): Mount => ({ target, kind: 'volume' }));
  const byTarget = new Map([...ofImage, ...mounts].map((mount) => [inImage(mount.target), mount]));
  byTarget.delete('/');
  const binds: Bind[] = [];
  const create = (path: string, isFile: boolean): string => {
    const outer = binds.findLast(({ target }) => rebase(path, target, '/') !== undefined);
    if (outer === undefined) {
      if (isFile) upper.addFile(path);
      else upper.addDirectory(path);
      return path;
    }
    const real = resolveInRoot(outer.source, path.slice(outer.target.length));
    createIfMissing(real, isFile);
    return outer.target + real.slice(outer.source.length);
  };
  for (const [target, mount] of [...byTarget].toSorted(([a], [b]) => a.length - b.length)) {
    const source = sourceOf(mount, mount.target === dataVolumeOf(config), directories);
    fill(source, mount, join(root, target));
    binds.push({
      source,
      target: create(target, mount.kind === 'file'),
      isTmpfs: mount.kind === 'tmpfs',
      flags: flagsOf(mount),
    });
  }
  for (const path of otherMountPoints) create(path, false);
  create(inImage(config.workingDirectory), false);
  return binds;
}

/** As in Docker, a tmpfs is `noexec` unless its options say `exec`. */
function flagsOf({ kind, options = '', isReadOnly }: Mount): NonNullable<Bind['flags']> {
  const isNoExec = kind === 'tmpfs' && !options.split(',').includes('exec');
  return [...(isReadOnly ? (['ro'] as const) : []), ...(isNoExec ? (['noexec'] as const) : [])];
}

/** Removes the node's own mounts, except for its data directory. */
export function removeVolumes(directory: string): void {
  rmSync(join(directory, 'volumes'), { recursive: true, force: true });
}

/** Empties each tmpfs, except for the paths in `kept` and the mount points inside it. */
export function emptyTmpfs(binds: readonly Bind[], kept: readonly string[]): void {
  const needed = [...kept, ...binds.map(({ target }) => target)];
  const empty = ({ source, target }: Bind): void => {
    for (const entry of readdirSync(source, { withFileTypes: true })) {
      const inner = { source: join(source, entry.name), target: join(target, entry.name) };
      if (needed.every((path) => rebase(path, inner.target, '/') === undefined))
        rmSync(inner.source, { recursive: true });
      else if (entry.isDirectory()) empty(inner);
    }
  };
  for (const bind of binds) if (bind.isTmpfs) empty(bind);
}

/** Moves a path from one directory to another. Undefined if it is not in the first. */
export function rebase(path: string, from: string, to: string): string | undefined {
  return path === from || path.startsWith(`${from}/`) ? join(to, path.slice(from.length)) : undefined;
}

function sourceOf(
  { target, kind, sharedAs }: Mount,
  holdsData: boolean,
  { directory, dataDirectory, sharedDirectory, tmpfsDirectory }: Directories,
): string {
  if (kind === 'tmpfs') return join(tmpfsDirectory, encodeURIComponent(target));
  if (sharedAs !== undefined) return join(sharedDirectory, `_${encodeURIComponent(sharedAs)}`);
  return holdsData ? dataDirectory : volumePath(directory, target);
}

/** Where a node's directory has the mount at `target`. */
export function volumePath(directory: string, target: string): string {
  return join(directory, 'volumes', encodeURIComponent(target.slice(1)));
}

/** Like Docker, copies what the image has at a volume's path into the volume if that is empty. */
function fill(source: string, { kind, copyOf, options = '' }: Mount, inImage: string): void {
  const isNew = statOf(source) === undefined;
  createIfMissing(source, kind === 'file');
  if (kind === 'tmpfs') return copyAttributes(tmpfsAttributes(options), source);
  if (kind === 'file' ? !isNew : readdirSync(source).length > 0) return;
  if (copyOf !== undefined && existsSync(copyOf)) copyTree(realpathSync(copyOf), source);
  else if (kind === 'volume' && statOf(inImage)?.isDirectory() === true) copyTree(inImage, source);
}

function tmpfsAttributes(options: string): { uid: number; gid: number; mode: number } {
  const pairs = options.split(',').map((option) => option.split('=') as [string, string?]);
  const { uid = '0', gid = '0', mode = '1777' } = Object.fromEntries(pairs);
  return { uid: Number(uid), gid: Number(gid), mode: Number.parseInt(mode, 8) };
}

function createIfMissing(path: string, isFile: boolean): void {
  if (statOf(path) !== undefined) return;
  mkdirSync(isFile ? dirname(path) : path, { recursive: true });
  if (isFile) writeFileSync(path, '');
}

/** Leaves out sockets, pipes, devices and Faultline's results. */
function copyTree(source: string, target: string, isTop = true): void {
  const stats = lstatSync(source);
  if (stats.isDirectory()) {
    if (!isTop && holdsResults(source)) return;
    mkdirSync(target, { recursive: true });
    for (const name of readdirSync(source).toSorted())
      copyTree(join(source, name), join(target, name), false);
  } else if (stats.isSymbolicLink()) symlinkSync(readlinkSync(source), target);
  else if (stats.isFile()) copyFileSync(source, target);
  else return;
  copyAttributes(stats, target);
}

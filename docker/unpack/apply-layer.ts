// Applies an image layer to a root file system. Layers are untrusted: every path, including the target of a link that it passes
// through, is resolved as if the directory were `/`, so nothing outside it is read or written.

import {
  chmodSync,
  closeSync,
  createReadStream,
  lchownSync,
  linkSync,
  lstatSync,
  lutimesSync,
  mkdirSync,
  openSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { resolveInRoot } from '../../harness/core/images/resolve-in-root.ts';
import type { SizeLimit } from './size-limit.ts';
import { type EntrySink, readTar, type TarEntry } from './tar-entries.ts';

const fileTypes = ['File', 'OldFile', 'ContiguousFile'];
const whiteoutPrefix = '.wh.';
const opaqueWhiteout = '.wh..wh..opq';
/** Without the setuid and setgid bits. */
const permissionBits = 0o1777;
const keepsOwners = process.getuid?.() === 0;

/** Returns the digest of the uncompressed layer. Devices and named pipes are skipped. */
export function applyLayer(
  file: string,
  root: string,
  limit: SizeLimit,
  signal: AbortSignal,
): Promise<string> {
  const layer = new Layer(root, limit);
  return readTar(createReadStream(file), (entry) => layer.add(entry), signal);
}

class Layer {
  readonly #root: string;
  readonly #limit: SizeLimit;
  /** What this layer has created, and the directories above. Whiteouts apply only to lower layers. */
  readonly #own = new Set<string>();

  constructor(root: string, limit: SizeLimit) {
    this.#root = root;
    this.#limit = limit;
  }

  add(entry: TarEntry): EntrySink | undefined {
    this.#limit.add(entry.size);
    const { dir, base } = posix.parse(posix.resolve('/', entry.path));
    if (base === '') return undefined;
    const parent = resolveInRoot(this.#root, dir);
    if (base === opaqueWhiteout) this.#removeLowerChildren(parent);
    else if (base.startsWith(whiteoutPrefix)) this.#whiteOut(parent, base.slice(whiteoutPrefix.length));
    else return this.#create(join(parent, base), entry);
    return undefined;
  }

  #whiteOut(parent: string, name: string): void {
    if (['', '.', '..'].includes(name))
      throw new Error(`a layer has the invalid whiteout ${whiteoutPrefix}${name}`);
    if (isDirectory(parent)) this.#removeLower(join(parent, name));
  }

  #removeLower(path: string): void {
    if (this.#own.has(path)) this.#removeLowerChildren(path);
    else rmSync(path, { recursive: true, force: true });
  }

  #removeLowerChildren(directory: string): void {
    if (!isDirectory(directory)) return;
    for (const name of readdirSync(directory)) this.#removeLower(join(directory, name));
  }

  #create(path: string, entry: TarEntry): EntrySink | undefined {
    const { type, linkpath = '' } = entry;
    this.#createParents(path);
    for (let each = path; each !== this.#root && !this.#own.has(each); each = dirname(each))
      this.#own.add(each);
    // Removing the old entry first ensures that nothing is written through a link.
    if (type !== 'Directory' || !isDirectory(path)) rmSync(path, { recursive: true, force: true });
    if (fileTypes.includes(type)) return createFile(path, entry);
    if (type === 'SparseFile') throw new Error(`${entry.path} is a sparse file, which is not supported`);
    if (type === 'Directory') {
      mkdirSync(path, { recursive: true });
      setAttributes(path, entry, 0o700);
    } else if (type === 'SymbolicLink') {
      symlinkSync(linkpath, path);
      setAttributes(path, entry);
    } else if (type === 'Link') linkSync(this.#hardLinkTarget(entry), path);
    return undefined;
  }

  /** An archive need not have entries for directories, but they take space all the same. */
  #createParents(path: string): void {
    for (let parent = dirname(path); !isDirectory(parent); parent = dirname(parent)) this.#limit.add(0);
    mkdirSync(dirname(path), { recursive: true, mode: 0o755 });
  }

  #hardLinkTarget({ path, linkpath = '' }: TarEntry): string {
    const { dir, base } = posix.parse(posix.resolve('/', linkpath));
    const target = join(resolveInRoot(this.#root, dir), base);
    if (lstatSync(target, { throwIfNoEntry: false }) === undefined)
      throw new Error(`${path} is a hard link to ${linkpath}, which is not in the image`);
    return target;
  }
}

function createFile(path: string, entry: TarEntry): EntrySink {
  const descriptor = openSync(path, 'wx', 0o600);
  return {
    write: (chunk) => writeFileSync(descriptor, chunk),
    end() {
      closeSync(descriptor);
      setAttributes(path, entry, 0o400);
    },
  };
}

/** `ownerBits` are added to the mode, so that the user can read and remove what was unpacked. Links have no mode. */
function setAttributes(
  path: string,
  { mode = 0o644, uid = 0, gid = 0, mtime }: TarEntry,
  ownerBits?: number,
): void {
  if (keepsOwners) changeOwner(path, uid, gid);
  if (ownerBits !== undefined) chmodSync(path, (mode & permissionBits) | ownerBits);
  lutimesSync(path, mtime ?? 0, mtime ?? 0);
}

function changeOwner(path: string, uid: number, gid: number): void {
  try {
    lchownSync(path, uid, gid);
  } catch (error) {
    // Root in a user namespace or a container may be unable to use this ID.
    if (!['EINVAL', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}

function isDirectory(path: string): boolean {
  try {
    return lstatSync(path).isDirectory();
  } catch {
    return false;
  }
}

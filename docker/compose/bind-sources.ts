// Inspects the files that a Compose project mounts from the host. Nodes get copies, so the files must be small and ordinary.

import { lstatSync, readdirSync, realpathSync, type Stats } from 'node:fs';
import { basename, join } from 'node:path';
import { holdsResults } from '../../harness/core/images/mounted-files.ts';

const maxBindMiB = 256;
const maxBindFiles = 50_000;
const kernelDirectories = /^\/(?:dev|proc|sys)(?:\/|$)/;

export type BindSource =
  | { readonly kind: 'file' | 'directory'; readonly path: string }
  /** Docker would create an empty directory. */
  | { readonly kind: 'missing' }
  | { readonly kind: 'refused'; readonly reason: string };

export function inspectBindSource(source: string): BindSource {
  if (/^(?:docker|podman|containerd)\.sock$/.test(basename(source)))
    return { kind: 'refused', reason: 'the Docker socket controls the host' };
  if (kernelDirectories.test(source)) return { kind: 'refused', reason: "it is part of the host's kernel" };
  try {
    const path = realpathSync(source);
    const reason = whyNotCopied(path);
    if (reason !== undefined) return { kind: 'refused', reason };
    return { kind: lstatSync(path).isDirectory() ? 'directory' : 'file', path };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return code === 'ENOENT'
      ? { kind: 'missing' }
      : { kind: 'refused', reason: `it cannot be copied (${message})` };
  }
}

function whyNotCopied(root: string): string | undefined {
  let [files, bytes] = [0, 0];
  for (const [path, stats] of walk(root)) {
    if (!stats.isFile() && !stats.isDirectory() && !stats.isSymbolicLink())
      return `${path} is a socket, pipe or device, which cannot be copied`;
    bytes += stats.size;
    if (++files > maxBindFiles || bytes > maxBindMiB * 2 ** 20)
      return `nodes get a private copy, and it has more than ${files > maxBindFiles ? `${maxBindFiles} files` : `${maxBindMiB} MiB`}`;
  }
  return undefined;
}

function* walk(path: string): Generator<readonly [string, Stats]> {
  // A file may be removed during the walk.
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return;
  yield [path, stats];
  if (!stats.isDirectory()) return;
  for (const entry of readdirSync(path, { withFileTypes: true })) {
    const inner = join(path, entry.name);
    if (!entry.isDirectory() || !holdsResults(inner)) yield* walk(inner);
  }
}

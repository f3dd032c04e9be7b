// A node's disk faults. The disk is filled with a file at the root of the data volume.

import type { Json } from '../../checkers/json.ts';
import type { ChangedFiles, Node } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { parseRecentFiles, recentFilesScript } from '../../harness/core/process/recent-files.ts';
import type { Shell } from '../../harness/core/process/shell.ts';
import type { NodeDirectories } from './machine.ts';

const fillTimeoutMs = 60_000;
/** Blocks become free again when the store deletes a file, or the file system releases a reservation. */
const maxFillAttempts = 10;

/** Prints the free bytes, and whether a block can be written. BusyBox's `head` would ignore the error, and `df` would not find the mount from a sidecar. */
const inspect = (mount: string) => `echo "$(($(stat -f -c '%a * %S' ${mount})))"
if dd if=/dev/zero of=${mount}/.look bs=4096 count=1 2>/dev/null; then echo writable; else echo refused; fi
rm -f ${mount}/.look`;

interface DiskParts {
  readonly mount: string;
  readonly shell: () => Shell;
  readonly isLimited: () => boolean;
  readonly setReadOnly: (readOnly: boolean) => Promise<void>;
}

export function nodeDisk({ mount, shell, isLimited, setReadOnly }: DiskParts): NonNullable<Node['disk']> {
  const filling = `${mount}/.filling`;
  const seen = async (): Promise<{ freeBytes: number; writable: boolean }> => {
    const { stdout } = await shell().run(inspect(mount));
    const [free = '', verdict = ''] = stdout.trim().split('\n');
    return { freeBytes: Number(free), writable: verdict === 'writable' };
  };
  return {
    async fill(): Promise<Json> {
      if (!isLimited())
        throw new EnvironmentError("the disk has no size limit, so this would fill the host's disk");
      // Large blocks first, then small ones for the rest.
      const script = `dd if=/dev/zero bs=1M 2>/dev/null >> ${filling}
dd if=/dev/zero bs=4k 2>/dev/null >> ${filling}
[ -s ${filling} ]`;
      for (let attempt = 1; ; attempt++) {
        const { status } = await shell().run(script, fillTimeoutMs);
        const after = await seen();
        if (status === 0 && !after.writable) return after;
        if (status !== 0 || attempt === maxFillAttempts)
          throw new EnvironmentError(`could not fill the disk: ${after.freeBytes} bytes are still free`);
      }
    },
    async free(): Promise<Json> {
      await shell().run(`rm -f ${filling}`);
      const after = await seen();
      if (!after.writable)
        throw new EnvironmentError('the disk is still not writable after the filler file was removed');
      return after;
    },
    async setReadOnly(readOnly): Promise<Json> {
      await setReadOnly(readOnly);
      const after = await seen();
      if (after.writable === readOnly) {
        throw new EnvironmentError(`the disk is unexpectedly ${after.writable ? 'writable' : 'read-only'}`);
      }
      return after;
    },
  };
}

/** `power` reaches all of a node's volumes, and the other disk faults reach the data volume. */
export async function changedFiles(
  shell: Shell,
  { data, volumes, readOnly }: NodeDirectories,
  withinMs: number,
  fault: 'power' | 'disk',
): Promise<ChangedFiles> {
  const search = async (roots: readonly string[], skipped: readonly string[]) => {
    const { stdout } = await shell.run(recentFilesScript({ roots, skipped, withinMs }), fillTimeoutMs);
    return parseRecentFiles(stdout, withinMs);
  };
  if (fault === 'disk' && (await search(data.slice(0, 1), [])).length > 0) return { spared: [] };
  const reached = fault === 'power' ? [...data, ...volumes] : data;
  const spared = await search(['/'], ['/proc', '/sys', '/dev', ...readOnly, ...reached]);
  return { spared, reachesNone: fault === 'disk' };
}

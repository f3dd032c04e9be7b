// A node's disk faults. The disk is filled with a file next to the data directory.

import type { Json } from '../../checkers/json.ts';
import type { Node } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import type { Shell } from '../../harness/core/process/shell.ts';
import { dataMount } from './machine.ts';

const filling = `${dataMount}/.filling`;
const fillTimeoutMs = 60_000;

/** Prints the free bytes, and whether a block can be written. */
const look = `df -P -B1 ${dataMount} | { read -r head; read -r device total used free rest; echo "$free"; }
if head -c 4096 /dev/zero 2>/dev/null > ${dataMount}/.look; then echo writable; else echo refused; fi
rm -f ${dataMount}/.look`;

interface DiskParts {
  readonly shell: () => Shell;
  readonly isLimited: () => boolean;
  readonly setReadOnly: (readOnly: boolean) => Promise<void>;
}

export function nodeDisk({ shell, isLimited, setReadOnly }: DiskParts): NonNullable<Node['disk']> {
  const seen = async (): Promise<{ freeBytes: number; writable: boolean }> => {
    const { stdout } = await shell().run(look);
    const [free = '', verdict = ''] = stdout.trim().split('\n');
    return { freeBytes: Number(free), writable: verdict === 'writable' };
  };
  return {
    async fill(): Promise<Json> {
      if (!isLimited())
        throw new EnvironmentError("the disk has no size limit, so this would fill the host's disk");
      // Large blocks first, then small ones for the rest.
      const script = `dd if=/dev/zero of=${filling} bs=1M 2>/dev/null
dd if=/dev/zero bs=4k 2>/dev/null >> ${filling}
[ -s ${filling} ]`;
      const { status } = await shell().run(script, fillTimeoutMs);
      const after = await seen();
      if (status !== 0 || after.writable) {
        throw new EnvironmentError(`could not fill the disk: ${after.freeBytes} bytes are still free`);
      }
      return after;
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

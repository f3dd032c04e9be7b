import { expect, it, vi } from 'vitest';
import { nodeDisk } from './node-disk.ts';

/** A disk on which one block becomes free again after each of the first `times` fills. */
function diskThatFrees(times: number) {
  let fills = 0;
  const run = async (script: string) => {
    if (script.includes('.filling')) fills++;
    return { status: 0, stdout: fills <= times ? '4096\nwritable' : '0\nrefused' };
  };
  return nodeDisk({ mount: '/data', shell: () => ({ run }), isLimited: () => true, setReadOnly: vi.fn() });
}

it('fills blocks that become free while the disk is being filled', async () => {
  expect(await diskThatFrees(2).fill()).toEqual({ freeBytes: 0, writable: false });
});

it('fails if the disk never stays full', async () => {
  await expect(diskThatFrees(Infinity).fill()).rejects.toThrow('4096 bytes are still free');
});

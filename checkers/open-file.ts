import { type FileHandle, open } from 'node:fs/promises';

/** Opens a file for `await using`. Yarn's Plug'n'Play replaces `open` with one whose handles cannot be disposed. */
export async function openFile(...args: Parameters<typeof open>): Promise<FileHandle> {
  const file = await open(...args);
  return Object.assign(file, { [Symbol.asyncDispose]: () => file.close() });
}

import type { Dirent } from 'node:fs';
import { opendir } from 'node:fs/promises';

/** Lists a directory and its subdirectories, in no order. Unlike a recursive `readdir`, it never follows a link out of them. */
export async function entriesBelow(directory: string): Promise<Dirent[]> {
  return Array.fromAsync(await opendir(directory, { recursive: true }));
}

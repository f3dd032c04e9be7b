// Tells run directories from history files and from Jepsen's directories.

import { stat } from 'node:fs/promises';
import { historyOfJepsen } from './jepsen-directory.ts';

export async function isRunDirectory(path: string): Promise<boolean> {
  const found = await stat(path).catch(() => undefined);
  return found?.isDirectory() === true && historyOfJepsen(path) === undefined;
}

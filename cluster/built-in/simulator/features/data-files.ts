// Copies a machine's data directory, and puts a copy back.

import { dirname } from 'node:path';
import type { Machine } from '../world/machine.ts';

/** Contents by path. */
export type Files = ReadonlyMap<string, Buffer>;

export function filesOf({ disk }: Machine): Files {
  return new Map(disk.paths.map((path) => [path, disk.contents(path)]));
}

export function restore(machine: Machine, files: Files): void {
  const { disk } = machine;
  machine.wipe();
  for (const [path, contents] of files) {
    disk.openFile(path);
    disk.replace(path, contents);
    disk.syncDirectory(dirname(path));
  }
}

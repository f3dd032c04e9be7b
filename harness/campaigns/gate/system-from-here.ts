import { relative, resolve } from 'node:path';
import { isSystemFile } from '../../plan/system-file.ts';

/** The path from `here` of a system's file that is named from `folder`. */
export function systemFromHere(system: string, folder: string, here = process.cwd()): string {
  if (!isSystemFile(system)) return system;
  const path = relative(here, resolve(folder, system));
  return path.startsWith('.') ? path : `./${path}`;
}

import { relative, resolve } from 'node:path';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';

/** Converts an adapter path that is relative to `directory` into one relative to `here`. */
export function systemFromHere(system: string, directory: string, here = process.cwd()): string {
  if (!isSystemFile(system)) return system;
  const path = relative(here, resolve(directory, system));
  return path.startsWith('.') ? path : `./${path}`;
}

/** The config with the paths of its adapter and its workload file relative to `here` instead of `directory`. */
export function configFromHere(config: SavedConfig, directory: string, here = process.cwd()): SavedConfig {
  const { workload, system } = config;
  return {
    ...config,
    workload: systemFromHere(workload, directory, here),
    ...(system !== undefined && { system: systemFromHere(system, directory, here) }),
  };
}

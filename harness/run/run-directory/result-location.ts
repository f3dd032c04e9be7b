// The members with which `--json` names a result's files. Stored files lack them, because their directory may be moved.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

export interface ResultLocation {
  /** Absolute, like `report`. */
  readonly directory: string;
  readonly report: string;
}

export function locationOf(directory: string): ResultLocation {
  return { directory: resolve(directory), report: resolve(directory, 'report.html') };
}

export function hasReport(directory: string): boolean {
  return existsSync(locationOf(directory).report);
}

/** What `--json` prints for a result in this directory. */
export function locatedJson(result: object, directory: string): string {
  return `${JSON.stringify({ ...result, ...locationOf(directory) }, undefined, 2)}\n`;
}

// The members with which `--json` names a result's files. Stored files lack them, because their directory may be moved.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

export interface ResultLocation {
  /** Absolute, like `report`. */
  readonly directory: string;
  readonly report: string;
}

/** Leaves out a report that is missing, as on a full disk. */
export function locationOf(directory: string): Pick<ResultLocation, 'directory'> & Partial<ResultLocation> {
  const report = resolve(directory, 'report.html');
  return { directory: resolve(directory), ...(existsSync(report) && { report }) };
}

export function hasReport(directory: string): boolean {
  return locationOf(directory).report !== undefined;
}

/** What `--json` prints for a result in this directory. */
export function locatedJson(result: object, directory: string): string {
  return `${JSON.stringify({ ...result, ...locationOf(directory) }, undefined, 2)}\n`;
}

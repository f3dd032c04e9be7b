// Which of the host's files a node gets when it mounts a directory.

import { readlinkSync } from 'node:fs';
import { basename, join } from 'node:path';

const defaultNames = ['faultline-runs', 'faultline-corpus', 'faultline-findings'];
const runName = /\d{4}-\d\d-\d\dT\d{6}-\d{3}Z/;

/** Copies leave out Faultline's results. With a mount such as `.:/app`, each run would otherwise contain all earlier ones. */
export function holdsResults(path: string): boolean {
  if (defaultNames.includes(basename(path))) return true;
  try {
    return runName.test(readlinkSync(join(path, 'latest')));
  } catch {
    return false;
  }
}

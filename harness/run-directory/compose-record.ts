// compose.json in a run directory: the Compose project that the nodes ran.

import { join } from 'node:path';
import type { System } from '../core/system.ts';
import { writeJsonAtomically } from '../core/write-atomically.ts';

export const composeRecordFile = 'compose.json';

export function saveComposeRecord(directory: string, compose: System['compose']): void {
  if (compose?.record !== undefined) writeJsonAtomically(join(directory, composeRecordFile), compose.record);
}

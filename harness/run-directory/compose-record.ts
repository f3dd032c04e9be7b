// compose.json in a run directory: the Compose project that the nodes ran.

import { join } from 'node:path';
import type { System } from '../core/system.ts';
import { replaceJson } from './series-directory.ts';

export const composeRecordFile = 'compose.json';

export function saveComposeRecord(directory: string, compose: System['compose']): void {
  if (compose?.record !== undefined) replaceJson(join(directory, composeRecordFile), compose.record);
}

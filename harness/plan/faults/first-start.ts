// Whether faults can destroy what nodes wrote before the first operation. Pure.

import { lossyFaults } from '../../facts/disk-faults.ts';

/** Whether one of these faults discards unsynced data. */
export function losesUnsyncedData(faults: readonly string[]): boolean {
  return faults.some((name) => lossyFaults.includes(name));
}

import { awaitRecoveryCall } from '../../../checkers/faults/liveness.ts';
import { awaitLeaderCall } from '../../../checkers/faults/unrecovered-nodes.ts';

/** Whether the nemesis call only waits for the cluster, and changes nothing. */
export function isWait(f: string): boolean {
  return f === awaitLeaderCall || f === awaitRecoveryCall;
}

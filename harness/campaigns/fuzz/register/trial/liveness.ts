// What the cluster owes its clients after all faults were healed: a leader, and a reply to each client.

import type { History } from '../../../../../checkers/history/history.ts';
import { forgottenCode } from './repeating-clients.ts';

/** What is missing, in words. Nodes in `broken` owe nothing. */
export function livenessFailures(
  history: History,
  concurrency: number,
  broken: ReadonlySet<string>,
): readonly string[] {
  let hasLeader = true;
  let isFinal = false;
  /** In the last phase, each thread retries until it gets a reply. By thread without one: its node. */
  const waiting = new Map<number, string>();
  for (const op of history) {
    const { process, type, f, value, node } = op;
    if (typeof process !== 'number') {
      isFinal ||= f === 'phase' && value === 'final';
      // The harness waits for a leader after all faults are healed, and records the outcome.
      if (f === 'await-leader' && type !== 'invoke')
        hasLeader = !JSON.stringify(value ?? null).startsWith('{"status":"failed"');
    } else if (isFinal && node !== undefined && !broken.has(node)) {
      if (type === 'ok' || op.error?.code === forgottenCode) waiting.delete(process % concurrency);
      else waiting.set(process % concurrency, node);
    }
  }
  const nodes = [...new Set(waiting.values())].sort().join(', ');
  return [
    ...(hasLeader ? [] : ['no leader after all faults were healed']),
    ...(nodes === '' ? [] : [`no replies from ${nodes} after all faults were healed`]),
  ];
}

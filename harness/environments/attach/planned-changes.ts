// What faults would change in a running cluster, in words. Pure.

import type { Capability, NodeName } from '../../core/environment.ts';
import { needsOfRunning } from '../../run/nemesis/registry.ts';

const firewall = 'firewall rules (iptables, chain FAULTLINE)';
const queues = 'packet queues (tc)';

const ofCapabilities: Partial<Record<Capability, string>> = {
  drop: firewall,
  reset: firewall,
  loss: firewall,
  delay: queues,
  limit: queues,
  duplicate: queues,
  reorder: queues,
  power: 'off and on again: SIGKILL to the processes',
  freeze: 'all processes frozen and thawed',
  cpu: 'the limit of the processor (cgroup)',
  clock: 'ptrace and a patch of the processes’ vDSO (with libfaketime: files in /dev/shm/faultline)',
};

/** Faults that need no capability. */
const ofPrograms: Readonly<Record<string, string>> = {
  pause: 'SIGSTOP and SIGCONT to the processes',
  kill: 'SIGKILL to the program, and its start',
  terminate: 'the stop signal to the program, and its start',
};

/** A line for each fault. `nodes`: those that it may hit. */
export function plannedChanges(faults: readonly string[], nodes: readonly NodeName[]): readonly string[] {
  return faults.map((fault) => {
    const changes = needsOfRunning(fault).flatMap((need) => ofCapabilities[need] ?? []);
    const what =
      ofPrograms[fault] ?? ([...new Set(changes)].join(', ') || 'what the file of the system does');
    return `${fault}: ${what}, on ${nodes.join(', ')}`;
  });
}

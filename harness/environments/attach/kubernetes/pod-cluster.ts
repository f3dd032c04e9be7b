// The environment for existing pods, reached through the user's kubectl.

import type { Capability, EnvironmentProvider } from '../../../core/environment.ts';
import { whyNoSyscallFault } from '../../../core/syscall-faults.ts';
import { joinCluster } from '../hosts/guarded-cluster.ts';
import type { HelperSettings } from './helper-pod.ts';
import { podAccess } from './pod-access.ts';
import { choosePods, podsOf, refuseEnds, whyIrreplaceable } from './pods.ts';
import { refuseForbidden } from './preflight.ts';

export interface PodsOptions extends HelperSettings {
  /** The client port, if it differs from the system's default. */
  readonly clientPort?: number;
}

/** The kubelet doubles its back-off after each exit of a container, up to five minutes. */
const maxRestartDelayMs = 300_000;

const onlyTheFirewall = "Faultline changes only a pod's firewall, not its packet queues";
const never: Partial<Record<Capability, string>> = {
  delay: onlyTheFirewall,
  limit: onlyTheFirewall,
  duplicate: onlyTheFirewall,
  reorder: onlyTheFirewall,
  'disk-full': "Faultline does not touch a pod's disk",
  'disk-read-only': "Faultline does not touch a pod's disk",
  clock: 'Faultline can only skew the clocks of processes that it starts',
  'clock-monotonic': 'Faultline can only skew the clocks of processes that it starts',
  freeze: 'use pause, which stops all processes in a pod',
  cpu: "Faultline does not change a pod's resource limits",
  'cut-clients': 'client connections come from inside the pod',
};

export function kubernetesPods({ clientPort, ...settings }: PodsOptions): EnvironmentProvider {
  return {
    name: 'kubernetes',
    attached: {
      async look(names, hit) {
        const pods = choosePods(await podsOf(settings), names);
        refuseEnds(pods.filter(({ name }) => hit?.ended.includes(name)));
        if (pods[0] !== undefined) await refuseForbidden(pods[0], settings);
        const machines = [...new Set(pods.map(({ machine }) => machine))].join(', ');
        const lines = pods.map(({ name, address, machine }) => `${name}: ${address} on ${machine}`);
        return {
          lines: [...lines, `one helper pod per pod, which can see all processes on ${machines}`],
          areOurs: false,
        };
      },
    },
    never: (capability) => never[capability] ?? whyNoSyscallFault(capability),
    async up(wanted) {
      const pods = choosePods(await podsOf(settings), wanted.nodes);
      return joinCluster(wanted, {
        name: 'kubernetes',
        program: 'its pod',
        lacks: (capability) =>
          capability === 'power'
            ? whyIrreplaceable(pods)
            : (never[capability] ?? whyNoSyscallFault(capability)),
        refuse: () => undefined,
        refuseEnd: (node) => refuseEnds(pods.filter(({ name }) => name === node)),
        openAccess: async (_nodes, run, signal) =>
          podAccess(pods, run, settings, {
            signal,
            interrupted: wanted.signal,
            note: wanted.note ?? (() => undefined),
          }),
        maxRestartDelayMs,
        ...(clientPort === undefined ? {} : { clientPort }),
      });
    },
  };
}

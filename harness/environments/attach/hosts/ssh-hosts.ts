// The environment for existing hosts, reached through the user's ssh client.

import type { Capability, EnvironmentProvider } from '../../../core/environment.ts';
import { all } from '../../../core/settle-all.ts';
import { whyNoSyscallFault } from '../../../core/syscall-faults.ts';
import { joinCluster } from './guarded-cluster.ts';
import { describeHost, refuseHosts } from './host-facts.ts';
import { queuesAreLeftAlone } from './host-firewall.ts';
import { type HostProcess, heldDirectory } from './host-script.ts';
import { lookAtHost } from './look-at-host.ts';
import { sshAccess } from './ssh-access.ts';
import type { SshSettings } from './ssh-command.ts';

export interface HostsOptions extends SshSettings {
  readonly program: HostProcess;
  /** The client port, if it differs from the system's default. */
  readonly clientPort?: number;
}

const never: Partial<Record<Capability, string>> = {
  delay: queuesAreLeftAlone,
  limit: queuesAreLeftAlone,
  duplicate: queuesAreLeftAlone,
  reorder: queuesAreLeftAlone,
  'disk-full': "Faultline does not touch a host's disk",
  'disk-read-only': "Faultline does not touch a host's disk",
  clock: "Faultline does not change a host's clock",
  'clock-monotonic': "Faultline does not change a host's clock",
  freeze: 'a frozen host could not thaw itself; use pause to stop the process',
  cpu: "Faultline does not limit a host's CPU",
  'cut-clients': "it would also cut the controller's connection",
};

export function sshHosts(options: HostsOptions): EnvironmentProvider {
  const { program, clientPort } = options;
  const lacks = (capability: Capability) =>
    capability === 'power' && program.service === undefined && program.stopCommand === undefined
      ? 'there is no command to stop the process; pass --service or --stop-command'
      : (never[capability] ?? whyNoSyscallFault(capability));
  return {
    name: 'ssh',
    attached: {
      async look(nodes) {
        const facts = new Map(
          await all(nodes, async (name) => [name, await lookAtHost(name, program, options)] as const),
        );
        refuseHosts(facts, program);
        const lines = [...facts].map(([name, its]) => describeHost(name, its, program));
        return { lines, beside: [`the directory ${heldDirectory} on each host`], areOurs: false };
      },
    },
    never: lacks,
    up: (wanted) =>
      joinCluster(wanted, {
        name: 'ssh',
        program: program.service ?? program.process,
        lacks,
        refuse: (facts) => refuseHosts(facts, program),
        openAccess: (nodes, run) => sshAccess(nodes, run, options, program),
        ...(clientPort === undefined ? {} : { clientPort }),
      }),
  };
}

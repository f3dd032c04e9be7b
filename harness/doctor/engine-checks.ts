// What the doctor reports about the Docker engine, and how to get the capabilities that it lacks.

import { errorMessage } from '../../checkers/error-message.ts';
import { Engine } from '../../docker/engine/engine.ts';
import { endpointText } from '../../docker/engine/engine-endpoint.ts';
import type { Capability } from '../core/environment.ts';
import { type DoctorCheck, finding } from './doctor-check.ts';

const openTimeoutMs = 5_000;

/** The engine, or the reason why it cannot be used. */
export async function openEngine(): Promise<Engine | string> {
  try {
    return await Engine.open(openTimeoutMs);
  } catch (error) {
    return errorMessage(error);
  }
}

export function engineFindings(engine: Engine | string): readonly DoctorCheck[] {
  if (typeof engine === 'string') {
    const why = 'nodes in containers (--env docker); --env local needs none';
    return [finding('engine', why, { state: 'missing', seen: engine })];
  }
  const { version, apiVersion, system, kernel, cgroupVersion } = engine.facts;
  const { problem } = engine.config;
  return [
    finding('engine', 'nodes in containers (--env docker)', {
      state: 'ok',
      seen: `${describeEndpoint(engine)}: ${version}, API ${apiVersion}, ${system}, kernel ${kernel}, cgroup v${cgroupVersion}`,
    }),
    ...(problem === undefined
      ? []
      : [
          finding('docker configuration', 'the current context, registry logins and proxies', {
            state: 'degraded',
            seen: problem,
            fix: 'fix the file, or set DOCKER_CONFIG to another directory',
          }),
        ]),
  ];
}

/** The address of the engine, and the setting that has chosen it. */
function describeEndpoint({ endpoint, isRemote, host, ownContainer }: Engine): string {
  const chosenBy = endpoint.chosenBy === 'default' ? 'default' : `set by ${endpoint.chosenBy}`;
  const remote = isRemote ? `, published ports at ${host}` : '';
  const inside = ownContainer === undefined ? '' : ', which also hosts this container';
  return `${endpointText(endpoint)} (${chosenBy}${remote}${inside})`;
}

const kernelModules = (names: string) =>
  `on the Docker host, run: modprobe ${names}; cloud and minimal kernels lack these modules (Debian: apt-get install linux-image-amd64, then reboot)`;

const libfaketime = 'use a base image with a dynamically linked Node and Debian’s libfaketime';

/** How an engine gets the capabilities that it may lack. */
export const capabilityFixes: Readonly<Partial<Record<Capability | 'basics', string>>> = {
  basics: `${kernelModules('ip_tables nf_tables')}; "faultline clean" removes leftovers of earlier runs`,
  reset: kernelModules('ipt_REJECT ip6t_REJECT'),
  loss: kernelModules('xt_statistic'),
  limit: kernelModules('sch_htb sch_tbf cls_u32'),
  delay: kernelModules('sch_netem sch_htb cls_u32'),
  duplicate: kernelModules('sch_netem sch_htb cls_u32'),
  reorder: kernelModules('sch_netem sch_htb cls_u32'),
  power:
    'use an engine that runs as root, allows the SYS_ADMIN capability, and has the kernel modules loop and ext4',
  freeze: 'the engine needs the cgroup freezer; a rootless engine has it only with cgroup v2 and systemd',
  cpu: 'the engine needs the cgroup cpu controller; a rootless engine has it only with cgroup v2 and Delegate=cpu in systemd’s user@.service',
  'disk-full': 'the engine must support tmpfs volumes (driver local, type=tmpfs)',
  clock: `the engine must run on x86-64 or arm64, and allow ptrace in containers; otherwise ${libfaketime}`,
  'clock-monotonic': libfaketime,
};

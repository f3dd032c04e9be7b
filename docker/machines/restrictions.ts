// Applies a node's restrictions to its container, and checks that they hold.

import { readFileSync } from 'node:fs';
import type Dockerode from 'dockerode';
import { defined } from '../../harness/core/defined.ts';
import { errorText } from '../../harness/core/error-text.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import type { Restrictions } from '../../harness/core/images/node-container.ts';
import type { Shell } from '../../harness/core/process/shell.ts';
import { cpuQuota, cpuShare, memoryLimitBytes, taskLimit } from './cgroup.ts';

/** The engine's init process and the three shells of machine-script.ts, which must not use up the store's limit. */
const residentTasks = 4;

/** Throws EnvironmentError if a seccomp profile cannot be read. */
export function restrictedSettings(restrictions: Restrictions = {}): Dockerode.HostConfig {
  const { droppedCapabilities = [], securityOptions = [], maxTasks, cpus } = restrictions;
  return {
    CapDrop: [...droppedCapabilities],
    SecurityOpt: securityOptions.map(withProfileText),
    ReadonlyRootfs: restrictions.hasReadOnlyRoot === true,
    ...defined({
      Memory: restrictions.memoryBytes,
      MemorySwap: restrictions.memoryAndSwapBytes,
      ShmSize: restrictions.sharedMemoryBytes,
      PidsLimit: maxTasks && maxTasks + residentTasks,
      CpusetCpus: restrictions.cpuSet,
    }),
    ...(cpus !== undefined && cpuQuota(cpus)),
  };
}

/** The engine may be on another machine, so it takes the profile itself. */
function withProfileText(option: string): string {
  const [, file] = /^seccomp=(?!builtin$)(.*)$/s.exec(option) ?? [];
  if (file === undefined) return option;
  try {
    return `seccomp=${JSON.stringify(JSON.parse(readFileSync(file, 'utf8')))}`;
  } catch (error) {
    throw new EnvironmentError(`cannot read the seccomp profile ${file}: ${errorText(error)}`);
  }
}

/** Faults find a node's processes by their session, so the shell has to be able to start one. Throws EnvironmentError. */
export async function verifyShell(
  node: string,
  shell: Shell,
  restrictions: Restrictions = {},
): Promise<void> {
  const causes = [
    ...(restrictions.securityOptions === undefined ? [] : ['security_opt']),
    ...(restrictions.maxTasks === undefined ? [] : ['pids_limit']),
  ];
  if (causes.length === 0) return;
  const script = `setsid sh -c 'read -r pid _ _ _ _ session _ </proc/$$/stat; [ $pid = $session ] && echo ok || echo setsid failed'`;
  const problem = await shell.run(script).then(
    ({ stdout }) => (stdout.trim() === 'ok' ? undefined : stdout.trim()),
    () => 'the shell exited or did not answer',
  );
  if (problem !== undefined)
    throw new EnvironmentError(
      `${node}: its ${causes.join(' or ')} does not let Faultline's shell start processes in its container (${problem}); relax that in an override file`,
    );
}

/** An engine that lacks a cgroup controller ignores its limits. Throws EnvironmentError. */
export async function verifyLimits(
  node: string,
  shell: Shell,
  restrictions: Restrictions = {},
): Promise<void> {
  const { memoryBytes, maxTasks, cpus } = restrictions;
  const ignored = [
    ...(memoryBytes !== undefined && (await memoryLimitBytes(shell)) > memoryBytes ? ['memory'] : []),
    ...(maxTasks !== undefined && (await taskLimit(shell)) > maxTasks + residentTasks ? ['pids'] : []),
    ...(cpus !== undefined && (await cpuShare(shell)) === null ? ['cpu'] : []),
  ];
  if (ignored.length > 0)
    throw new EnvironmentError(
      `${node}: the engine does not apply its limits (${ignored.join(', ')}); it needs those cgroup controllers, which a rootless engine has only with cgroup v2 and systemd. Use another engine, or reset the limits in an override file`,
    );
}

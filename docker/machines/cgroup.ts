// A container's cgroup: its settings, and how to read them from inside it under either version of cgroups.

import type { Shell } from '../../harness/core/process/shell.ts';

/** The container's own directory under version 2, also if it shares the host's cgroup namespace. */
const unified = '/sys/fs/cgroup$(sed -n "s/^0:://p" /proc/self/cgroup)';

/** Empty if the container does not have the controller. */
async function read(shell: Shell, version1File: string, version2File: string): Promise<string> {
  const { stdout } = await shell.run(
    `{ cat /sys/fs/cgroup/${version1File} || cat "${unified}/${version2File}"; } 2>/dev/null`,
  );
  return stdout.trim();
}

const cpuPeriodUs = 100_000;

/** The engine's settings for a `share` of one CPU, which may be Infinity. */
export function cpuQuota(share: number): { readonly CpuPeriod: number; readonly CpuQuota: number } {
  const CpuQuota = share === Infinity ? -1 : Math.max(1_000, Math.round(share * cpuPeriodUs));
  return { CpuPeriod: cpuPeriodUs, CpuQuota };
}

/** The share of one CPU that the container may use; null if it is unlimited. */
export async function cpuShare(shell: Shell): Promise<number | null> {
  // `20000 100000`, the period being optional; `max` or -1 if unlimited.
  const limit = await read(shell, 'cpu/cpu.cfs_quota_us', 'cpu.max');
  const [quota = '', period = '100000'] = limit.split(/\s+/);
  return Number(quota) > 0 ? Number(quota) / Number(period) : null;
}

export async function memoryLimitBytes(shell: Shell): Promise<number> {
  return Number(await read(shell, 'memory/memory.limit_in_bytes', 'memory.max')) || Infinity;
}

export async function taskLimit(shell: Shell): Promise<number> {
  return Number(await read(shell, 'pids/pids.max', 'pids.max')) || Infinity;
}

/** How often the kernel has killed a process of the container because of its memory limit. */
export async function outOfMemoryKills(shell: Shell): Promise<number> {
  const events = await read(shell, 'memory/memory.oom_control', 'memory.events');
  return Number(/^oom_kill (\d+)$/m.exec(events)?.[1] ?? 0);
}

// Inspects, signals and throttles another container's processes. The helper sees them in the host's PID namespace, and
// identifies them by the container ID in their cgroup name. Signals sent through the engine would disable the container's
// restart policy.

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  isAlive,
  type ProcessRow,
  readOrUndefined,
  rowOfStat,
  send,
} from '../../harness/core/process/os-process.ts';
import type { ContainerFacts, CpuQuota } from '../../harness/network/helper/protocol.ts';

/** Where the host's cgroups are mounted in the helper, in runs that limit CPU. */
export const cgroupMount = '/run/cgroup';

/**
 * The fake clock's directory in a container. Processes that mention it belong to the clock, not to the system under test.
 */
export const clockDirectory = '/dev/shm/faultline';

const unlimited: CpuQuota = { quotaUs: -1, periodUs: 100_000 };

export class ContainerProcesses {
  readonly #container: ContainerFacts;
  readonly #root: string;
  readonly #cgroups: string;

  /** `root` and `cgroups` replace the directories of the kernel in tests. */
  constructor(container: ContainerFacts, root = '/proc', cgroups = cgroupMount) {
    this.#container = container;
    this.#root = root;
    this.#cgroups = cgroups;
  }

  /** One state letter per process, as in `ps`; empty if none is alive. */
  states(): string {
    return this.#living()
      .map(({ state }) => state)
      .join('');
  }

  pids(): readonly number[] {
    return this.#living().map(({ pid }) => pid);
  }

  /** A terminating signal goes only to the container's first process, as with `docker stop`. */
  signal(signal: string): void {
    const isForAll = signal === 'SIGSTOP' || signal === 'SIGCONT';
    const living = this.#living();
    const pids = isForAll ? living.map(({ pid }) => pid) : [this.#container.pid];
    if (!living.some(({ pid }) => pids.includes(pid))) throw new Error('its process is not running');
    sendByName(signal, pids);
  }

  /**
   * Limits the container to `quotaUs` per period, or restores its original limit if null. Returns the limit as read back.
   */
  limitCpu(quotaUs: number | null): CpuQuota {
    const { quota = unlimited } = this.#container;
    const files = this.#cpuFiles();
    if (files === undefined) throw new Error('the container has no CPU cgroup');
    files.write(quotaUs === null ? quota : { ...quota, quotaUs });
    return files.read();
  }

  /** Undoes everything. Does nothing if the container has ended. */
  release(): void {
    const living = this.#living();
    for (const { pid, state } of living) if (state === 'T') send(pid, 'SIGCONT');
    const { quota = unlimited } = this.#container;
    const files = living.length === 0 || !existsSync(this.#cgroups) ? undefined : this.#cpuFiles();
    if (files !== undefined && files.read().quotaUs !== quota.quotaUs) files.write(quota);
  }

  #living(): readonly ProcessRow[] {
    return readdirSync(this.#root).flatMap((name) => {
      const stat = this.#read(name, 'stat');
      if (stat === undefined || !this.#read(name, 'cgroup')?.includes(this.#container.id)) return [];
      if (this.#read(name, 'cmdline')?.includes(clockDirectory)) return [];
      const row = rowOfStat(Number(name), stat);
      return isAlive(row) ? [row] : [];
    });
  }

  #cpuFiles() {
    const lines = (this.#read(String(this.#container.pid), 'cgroup') ?? '').split('\n');
    const places = lines.map((line) => /^\d+:([^:]*):(.*)$/.exec(line));
    const v1 = places.find((place) => place?.[1]?.split(',').includes('cpu'));
    if (v1 !== undefined) return filesOfV1(join(this.#cgroups, v1?.[1] ?? '', v1?.[2] ?? ''));
    const v2 = places.find((place) => place?.[1] === '');
    return v2?.[2] === undefined ? undefined : filesOfV2(join(this.#cgroups, v2[2]));
  }

  /** Undefined if the process has ended. */
  #read(pid: string, file: string): string | undefined {
    return readOrUndefined(join(this.#root, pid, file));
  }
}

interface CpuFiles {
  read(): CpuQuota;
  write(quota: CpuQuota): void;
}

function filesOfV1(directory: string): CpuFiles {
  const [quota, period] = [join(directory, 'cpu.cfs_quota_us'), join(directory, 'cpu.cfs_period_us')];
  return {
    read: () => ({
      quotaUs: Number(readFileSync(quota, 'utf8')),
      periodUs: Number(readFileSync(period, 'utf8')),
    }),
    write({ quotaUs, periodUs }) {
      writeFileSync(period, String(periodUs));
      writeFileSync(quota, String(quotaUs));
    },
  };
}

function filesOfV2(directory: string): CpuFiles {
  const file = join(directory, 'cpu.max');
  return {
    read() {
      const [quota = '', period] = readFileSync(file, 'utf8').trim().split(' ');
      return { quotaUs: quota === 'max' ? -1 : Number(quota), periodUs: Number(period) };
    },
    write: ({ quotaUs, periodUs }) => writeFileSync(file, `${quotaUs === -1 ? 'max' : quotaUs} ${periodUs}`),
  };
}

/** Uses the shell, which also knows real-time signals. Processes that have exited in the meantime are ignored. */
function sendByName(signal: string, pids: readonly number[]): void {
  const args = [signal.trim().toUpperCase().replace(/^SIG/, ''), ...pids.map(String)];
  const { stderr } = spawnSync('sh', ['-c', 'kill -s "$0" "$@"', ...args], { encoding: 'utf8' });
  const error = stderr.split('\n').find((line) => line !== '' && !line.includes('No such process'));
  if (error !== undefined) throw new Error(`${signal}: ${error}`);
}

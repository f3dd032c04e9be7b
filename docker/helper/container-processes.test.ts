import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { needsLinux } from '../../harness/core/needs-linux.fixture.ts';
import { ContainerProcesses, clockDirectory } from './container-processes.ts';

const id = 'b'.repeat(64);
let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-processes-'));
});

afterEach(() => {
  rmSync(directory, { recursive: true, force: true });
});

function processWith(pid: number, state: string, cgroup: string): void {
  mkdirSync(join(directory, 'proc', String(pid)), { recursive: true });
  writeFileSync(join(directory, 'proc', String(pid), 'stat'), `${pid} (a) b) ${state} 1 1`);
  writeFileSync(join(directory, 'proc', String(pid), 'cgroup'), cgroup);
}

const of = (pid: number, quota?: { quotaUs: number; periodUs: number }) =>
  new ContainerProcesses(
    { id, pid, ...(quota === undefined ? {} : { quota }) },
    join(directory, 'proc'),
    join(directory, 'cgroup'),
  );

test("finds the container's live processes by cgroup, excluding the fake clock's", () => {
  processWith(10, 'S', `0::/system.slice/docker-${id}.scope\n`);
  processWith(11, 'T', `0::/system.slice/docker-${id}.scope/child\n`);
  processWith(12, 'Z', `0::/system.slice/docker-${id}.scope\n`);
  processWith(13, 'R', `0::/system.slice/docker-${'c'.repeat(64)}.scope\n`);
  processWith(14, 'S', `0::/system.slice/docker-${id}.scope\n`);
  writeFileSync(join(directory, 'proc/14/cmdline'), `perl\0-e\0…\0${clockDirectory}\0`);
  expect(of(10).states()).toBe('ST');
});

test('a terminating signal reaches only the first process, and signaling a dead process is an error', async (context) => {
  needsLinux(context, 'real-time signals');
  const [first, other] = [spawn('sleep', ['60']), spawn('sleep', ['60'])];
  const ended = once(first, 'exit');
  for (const { pid = 0 } of [first, other]) processWith(pid, 'S', `4:cpu:/docker/${id}\n`);
  of(first.pid ?? 0).signal('SIGTERM');
  expect(await ended).toEqual([null, 'SIGTERM']);
  expect(other.exitCode ?? other.signalCode).toBeNull();
  expect(() => of(99).signal('SIGTERM')).toThrow('its process is not running');
  expect(() => of(other.pid ?? 0).signal('SIGNAL')).toThrow('SIGNAL: ');
  of(other.pid ?? 0).signal('SIGRTMIN+3');
  await once(other, 'exit');
});

test.each([
  {
    version: 1,
    cgroup: `4:cpu,cpuacct:/docker/${id}\n0::/\n`,
    files: {
      [`cpu,cpuacct/docker/${id}/cpu.cfs_quota_us`]: '50000\n',
      [`cpu,cpuacct/docker/${id}/cpu.cfs_period_us`]: '100000\n',
    },
  },
  {
    version: 2,
    cgroup: `0::/system.slice/docker-${id}.scope\n`,
    files: { [`system.slice/docker-${id}.scope/cpu.max`]: '50000 100000\n' },
  },
])('the CPU limit is set and restored, with cgroup v$version', ({ cgroup, files }) => {
  processWith(10, 'S', cgroup);
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(join(directory, 'cgroup', file, '..'), { recursive: true });
    writeFileSync(join(directory, 'cgroup', file), text);
  }
  const processes = of(10, { quotaUs: 50_000, periodUs: 100_000 });
  expect(processes.limitCpu(20_000)).toEqual({ quotaUs: 20_000, periodUs: 100_000 });
  processes.release();
  const [file = ''] = Object.keys(files);
  expect(readFileSync(join(directory, 'cgroup', file), 'utf8')).toMatch(/^50000/);
});

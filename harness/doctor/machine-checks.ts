// Checks whether the controller's machine is suitable for runs.

import { accessSync, constants, existsSync } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { availableParallelism, totalmem } from 'node:os';
import { dirname, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isSupportedNode, supportedNodesText } from '../core/node-version.ts';
import { readOrUndefined } from '../core/process/os-process.ts';
import { type DoctorCheck, finding } from './doctor-check.ts';

export interface MachineFacts {
  readonly nodeVersion: string;
  readonly cores: number;
  readonly memoryBytes: { readonly total: number; readonly available: number };
  readonly freeDiskBytes: number;
  /** Whether this user may create run directories. */
  readonly canWriteRuns: boolean;
  /** Undefined if unknown. */
  readonly clockSource: string | undefined;
  /** Difference in speed between the wall clock and the monotonic clock, in parts per million. */
  readonly driftPpm: number;
  /** Undefined if unknown; Infinity without a limit. */
  readonly openFiles: number | undefined;
}

const MiB = 2 ** 20;
const GiB = 2 ** 30;
const driftWindowMs = 200;
/** The system corrects its clock by up to 500 ppm; the rest is the uncertainty of two readings. */
const steadyPpm = 10_000;

/** `directory` is the results directory; it need not exist. */
export async function readMachine(directory: string): Promise<MachineFacts> {
  const [driftPpm, disk] = await Promise.all([measureDrift(), statfs(existingDirectory(directory))]);
  return {
    nodeVersion: process.versions.node,
    cores: availableParallelism(),
    memoryBytes: { total: totalmem(), available: process.availableMemory?.() ?? totalmem() },
    freeDiskBytes: disk.bavail * disk.bsize,
    canWriteRuns: isWritable(existingDirectory(directory)),
    clockSource: readOrUndefined('/sys/devices/system/clocksource/clocksource0/current_clocksource')?.trim(),
    driftPpm,
    openFiles: openFilesOf(readOrUndefined('/proc/self/limits')),
  };
}

export function checkMachine(facts: MachineFacts): readonly DoctorCheck[] {
  const { nodeVersion, cores, memoryBytes, freeDiskBytes, canWriteRuns, clockSource, driftPpm, openFiles } =
    facts;
  return [
    finding('Node', 'every command', {
      state: isSupportedNode(nodeVersion) ? 'ok' : 'missing',
      seen: nodeVersion,
      fix: `install ${supportedNodesText}`,
    }),
    finding('cores', 'nodes, clients and the controller; too few cores cause timeouts without any fault', {
      state: cores >= 2 ? 'ok' : 'degraded',
      seen: String(cores),
      fix: 'use at least two cores, or lower --nodes, --concurrency and --rate',
    }),
    finding('memory', 'the checker, which may use 2 GiB (--memory-budget), and about 80 MiB per node', {
      state: memoryBytes.available >= 2 * GiB ? 'ok' : 'degraded',
      seen: `${inGiB(memoryBytes.available)} available of ${inGiB(memoryBytes.total)}`,
      fix: 'free some memory, or lower --memory-budget and --nodes',
    }),
    finding('free disk', 'histories, logs and node data', {
      state: freeDiskBytes >= GiB ? 'ok' : freeDiskBytes >= 100 * MiB ? 'degraded' : 'missing',
      seen: inGiB(freeDiskBytes),
      fix: 'free some space, or write elsewhere with --out',
    }),
    finding('run directories', 'histories, logs and reports', {
      state: canWriteRuns ? 'ok' : 'missing',
      seen: canWriteRuns ? 'writable' : 'not writable by this user',
      fix: 'choose another directory with --out',
    }),
    finding('clock', 'timing operations and measuring clock faults', {
      state: Math.abs(driftPpm) <= steadyPpm && !isSlowSource(clockSource) ? 'ok' : 'degraded',
      seen: `${clockSource === undefined ? '' : `source ${clockSource}, `}wall clock drift ${Math.abs(driftPpm).toFixed(0)} ppm`,
      fix: isSlowSource(clockSource)
        ? 'the kernel fell back to a slow source: prefer tsc, kvm-clock or arch_sys_counter (kernel parameter clocksource=)'
        : 'the system clock is being adjusted: wait until time synchronization has settled',
    }),
    finding('open files', 'clients, links and nodes', {
      state: openFiles === undefined || openFiles >= 4096 ? 'ok' : 'degraded',
      seen: openFiles === undefined ? 'unknown' : String(openFiles),
      fix: 'raise the limit (ulimit -n 65536), or use fewer nodes and clients',
    }),
  ];
}

function isSlowSource(name: string | undefined): boolean {
  return name !== undefined && /^(?:hpet|acpi_pm|pit|jiffies|refined-jiffies)$/.test(name);
}

/** The current limit, from /proc/self/limits. */
export function openFilesOf(limits: string | undefined): number | undefined {
  const soft = /^Max open files\s+(\S+)/m.exec(limits ?? '')?.[1];
  return soft === undefined ? undefined : soft === 'unlimited' ? Infinity : Number(soft);
}

async function measureDrift(): Promise<number> {
  const before = offsetMs();
  await sleep(driftWindowMs);
  return ((offsetMs() - before) / driftWindowMs) * 1e6;
}

/** The wall clock has whole milliseconds, so it is exact right after a tick. Uses the best of several readings, for a busy machine. */
function offsetMs(): number {
  let best = -Infinity;
  for (let round = 0; round < 5; round++) {
    const now = Date.now();
    let ticked = now;
    while (ticked === now) ticked = Date.now();
    best = Math.max(best, ticked - performance.now());
  }
  return best;
}

function isWritable(directory: string): boolean {
  try {
    accessSync(directory, constants.W_OK | constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

function existingDirectory(directory: string): string {
  let at = resolve(directory);
  while (!existsSync(at) && dirname(at) !== at) at = dirname(at);
  return at;
}

function inGiB(bytes: number): string {
  return `${(bytes / GiB).toFixed(1)} GiB`;
}

// Measures a run's CPU use, to distinguish this machine's limits from the system's.

import { cpus } from 'node:os';
import { quantile } from './measured-values.ts';

const SAMPLE_INTERVAL_MS = 250;

export interface CpuUsage {
  readonly cores: number;
  /** The utilization of all cores, from 0 to 1 (75th percentile). */
  readonly machine: number;
  /** The CPU use of the clients' process, as a fraction of one core (75th percentile). */
  readonly clients: number;
}

/** Measures until the returned function is called. */
export function watchCpuUsage(): () => CpuUsage {
  const machine: number[] = [];
  const clients: number[] = [];
  let before = sample();
  const timer = setInterval(() => {
    const now = sample();
    machine.push((now.busy - before.busy) / (now.all - before.all));
    clients.push((now.own - before.own) / (now.at - before.at));
    before = now;
  }, SAMPLE_INTERVAL_MS);
  return () => {
    clearInterval(timer);
    return { cores: cpus().length, machine: upperQuartile(machine), clients: upperQuartile(clients) };
  };
}

function upperQuartile(utilizations: readonly number[]): number {
  return utilizations.length === 0 ? 0 : Math.round(quantile(utilizations, 0.75) * 100) / 100;
}

/** Cumulative CPU times, in milliseconds. */
function sample() {
  const times = cpus().map(({ times: { user, nice, sys, irq, idle } }) => ({
    busy: user + nice + sys + irq,
    idle,
  }));
  const busy = times.reduce((sum, each) => sum + each.busy, 0);
  const all = times.reduce((sum, each) => sum + each.busy + each.idle, 0);
  const { user, system } = process.cpuUsage();
  return { busy, all, own: (user + system) / 1000, at: performance.now() };
}

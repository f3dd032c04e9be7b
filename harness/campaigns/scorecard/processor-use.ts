// Measures a run's CPU use, to distinguish this machine's limits from the system's.

import { cpus } from 'node:os';
import { quantile } from './measured-values.ts';

const EVERY_MS = 250;

export interface ProcessorUse {
  readonly cores: number;
  /** The share of all cores that was busy in the busier quarter of the time. */
  readonly machine: number;
  /** The CPU use of the clients' process, as a share of one core. */
  readonly clients: number;
}

/** Measures until the returned function is called. */
export function watchProcessors(): () => ProcessorUse {
  const machine: number[] = [];
  const clients: number[] = [];
  let before = sample();
  const timer = setInterval(() => {
    const now = sample();
    machine.push((now.busy - before.busy) / (now.all - before.all));
    clients.push((now.own - before.own) / (now.at - before.at));
    before = now;
  }, EVERY_MS);
  return () => {
    clearInterval(timer);
    return { cores: cpus().length, machine: busier(machine), clients: busier(clients) };
  };
}

function busier(shares: readonly number[]): number {
  return shares.length === 0 ? 0 : Math.round(quantile(shares, 0.75) * 100) / 100;
}

/** Milliseconds. */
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

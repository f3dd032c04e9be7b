// The real host. Only this directory may use clocks, timers, randomness, the disk and the network directly.

import type { Host } from '../host.ts';
import { realDisk } from './real-disk.ts';
import { realNetwork } from './real-network.ts';

export const realHost: Host = {
  clock: {
    now: () => performance.now(),
    timer(delayMs, action) {
      const timeout = setTimeout(action, Math.ceil(delayMs));
      return { cancel: () => clearTimeout(timeout) };
    },
  },
  wall: () => Date.now(),
  random: () => Math.random(),
  disk: realDisk,
  network: realNetwork,
  log(line) {
    process.stdout.write(`${new Date().toISOString()} ${line}\n`);
  },
  pid: process.pid,
};

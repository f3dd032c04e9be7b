// A simulated node's clocks.

import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeClock, NodeName } from '../core/environment.ts';
import { sendCommand } from './commands.ts';

/** The wall-clock time at which every simulation starts. Must match native/cluster/clock.h. */
export const simulatedEpochMs = 1_700_000_000_000;

export function simulatedClock(name: NodeName): NodeClock {
  let strobing = new AbortController();
  const endStrobe = (): void => strobing.abort();
  const aheadMs = (): number => Number(sendCommand('clock', name));
  const bump = (byMs: number): void => void sendCommand('clock', name, Math.round(byMs));
  return {
    async bump(byMs) {
      bump(byMs);
    },
    async setRate(rate) {
      endStrobe();
      sendCommand('rate', name, rate);
    },
    async setMonotonicRate(rate) {
      sendCommand('monotonic-rate', name, rate);
    },
    async strobe({ deltaMs, periodMs, durationMs }) {
      endStrobe();
      strobing = new AbortController();
      const { signal } = strobing;
      let isAhead = false;
      for (let passedMs = 0; passedMs < durationMs && !signal.aborted; passedMs += periodMs) {
        bump(isAhead ? -deltaMs : deltaMs);
        isAhead = !isAhead;
        await sleep(periodMs);
      }
      if (isAhead && !signal.aborted) bump(-deltaMs);
    },
    async reset() {
      endStrobe();
      sendCommand('rate', name, 1);
      sendCommand('monotonic-rate', name, 1);
      bump(-aheadMs());
    },
    async offsetMs() {
      return aheadMs();
    },
  };
}

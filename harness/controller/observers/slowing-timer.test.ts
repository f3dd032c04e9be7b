import { expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { slowingTimer } from './slowing-timer.ts';

it.each([
  [600_000, undefined, 100],
  [620_000, undefined, 1_000],
  [20_000, 20_000, 100],
  [40_000, 20_000, 1_000],
  [620_000, 900_000, 1_000],
])(
  '%d ms into the final phase, with %s ms of close observation, pauses for %d ms',
  (atMs, closeMs, pauseMs) => {
    let nowMs = 0;
    const timer = slowingTimer({ now: () => nowMs * nanosPerMs, sleep: async () => {} });
    timer.observe({ process: 'nemesis', f: 'phase', value: 'final' } as Op);
    nowMs = atMs;
    expect(timer.pauseMs(100, closeMs)).toBe(pauseMs);
  },
);

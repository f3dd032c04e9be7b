import { expect, it } from 'vitest';
import { nanosPerMs } from '../../core/time/clock.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { none, repeat } from '../../generator/sources.ts';
import { endingEarly } from './final-phase.ts';
import type { ScheduleOptions } from './schedule-options.ts';

it('reads a doubted key again only until the final timeout', () => {
  const [withLastLook] = endingEarly({
    faults: [],
    finalMs: 3_000,
    doubtedKey: () => 'k',
    workload: { finalReadsOf: (key: string) => repeat({ f: 'read', key }) },
  } as unknown as ScheduleOptions);
  const ops = simulate(withLastLook?.(none) ?? none, {
    threads: 1,
    reply: () => ({ afterNanos: 1_000 * nanosPerMs, outcome: { type: 'info' } }),
  });
  expect(invocations(ops).filter(({ f }) => f === 'read')).toHaveLength(3);
});

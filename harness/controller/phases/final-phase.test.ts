import { expect, it } from 'vitest';
import { nanosPerMs } from '../../core/time/clock.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { none, repeat } from '../../generator/sources.ts';
import { endingEarly, thenReadBack } from './final-phase.ts';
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

it.each([
  ['until a client gets the key', 2, 3],
  ['until the recovery timeout', undefined, 16],
])('repeats a failed final read %s', (_, servingProcess, reads) => {
  const withRetries = thenReadBack({
    recoveryTimeoutMs: 3_000,
    workload: {},
    failedReads: () => [{ call: { f: 'read', key: 'k' } }],
  } as unknown as ScheduleOptions);
  const ops = simulate(withRetries(none), {
    threads: 3,
    reply: ({ process }) => ({
      afterNanos: 10 * nanosPerMs,
      outcome: process === servingProcess ? { type: 'ok' } : { type: 'fail', error: { code: 'refused' } },
    }),
  });
  expect(invocations(ops)).toHaveLength(reads);
});

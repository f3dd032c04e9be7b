import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { heartbeatMs, watchHeartbeat } from './heartbeat.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('silence is noticed once, and not while heartbeats come', () => {
  const onSilence = vi.fn();
  const hear = watchHeartbeat(onSilence);
  for (let beats = 0; beats < 100; beats++) {
    vi.advanceTimersByTime(heartbeatMs);
    hear();
  }
  expect(onSilence).not.toHaveBeenCalled();
  vi.advanceTimersByTime(120_000);
  expect(onSilence).toHaveBeenCalledOnce();
});

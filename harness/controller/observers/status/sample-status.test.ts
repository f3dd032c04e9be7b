import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Node } from '../../../core/environment.ts';
import { UsageError } from '../../../core/errors.ts';
import type { NodeStatus } from '../../../core/system.ts';
import type { Timer } from '../../../core/time/clock.ts';
import type { StatusLine } from '../../../facts/status-lines.ts';
import { sampleStatus } from './sample-status.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

const timer: Timer = {
  now: () => Date.now(),
  sleep: (ms, signal) =>
    new Promise<void>((resolve) => {
      setTimeout(resolve, ms);
      signal?.addEventListener('abort', () => resolve());
    }),
};
const epoch: NodeStatus = { generation: 1, incarnation: 1 };

/** Times are in milliseconds. */
function sampling(status: () => Promise<NodeStatus>) {
  const [lines, errors]: [StatusLine[], Error[]] = [[], []];
  const sampler = sampleStatus({
    status,
    nodes: [{ name: 'n1' } as Node],
    clock: timer,
    timer,
    write: (line) => void lines.push(line),
    onAdapterError: (error) => void errors.push(error),
  });
  return { sampler, lines, errors };
}

it('samples every second, more often after a fault, and once at the end', async () => {
  const { sampler, lines } = sampling(async () => epoch);
  const fault = { index: 0, time: 0, process: 'nemesis', type: 'info', f: 'kill' } as const;
  await vi.advanceTimersByTimeAsync(1200);
  for (const other of [{ process: 0 }, { type: 'invoke' }, { f: 'phase' }] as const)
    sampler.observe({ ...fault, ...other });
  await vi.advanceTimersByTimeAsync(300);
  sampler.observe(fault);
  await vi.advanceTimersByTimeAsync(2100);
  await sampler.stop();
  expect(lines.map(({ time }) => time)).toEqual([0, 1000, 1500, 1540, 1640, 1890, 2515, 3515, 3600]);
});

it('samples once in three election times during a storm, however often it strikes', async () => {
  const { sampler, lines } = sampling(async () => epoch);
  const call = { index: 0, time: 0, process: 'nemesis' } as const;
  sampler.observe({ ...call, type: 'invoke', f: 'start-storm', value: { electionMs: 500, clients: 'idle' } });
  await vi.advanceTimersByTimeAsync(1100);
  sampler.observe({ ...call, type: 'info', f: 'kill' });
  await vi.advanceTimersByTimeAsync(1600);
  await sampler.stop();
  expect(lines.map(({ time }) => time)).toEqual([0, 1000, 2500, 2700]);
});

it('records only the first error of a node, and keeps asking', async () => {
  let calls = 0;
  const { sampler, lines, errors } = sampling(async () =>
    ++calls < 3 ? Promise.reject(new Error('HTTP 500')) : epoch,
  );
  await vi.advanceTimersByTimeAsync(1500);
  await sampler.stop();
  expect({ lines, errors }).toMatchObject({
    lines: [
      { node: 'n1', error: 'HTTP 500' },
      { node: 'n1', ...epoch },
    ],
    errors: [],
  });
});

it('records a node that does not answer in time', async () => {
  const { sampler, lines } = sampling(() => new Promise(() => {}));
  await vi.advanceTimersByTimeAsync(1500);
  const stopping = sampler.stop();
  await vi.advanceTimersByTimeAsync(1000);
  await stopping;
  expect(lines).toEqual([{ time: 1000, node: 'n1', error: 'no answer within 1000 ms' }]);
});

it('reports a broken adapter once, and stops asking', async () => {
  const status = vi.fn(() => Promise.reject(new UsageError('not a status')));
  const { sampler, errors } = sampling(status);
  await vi.advanceTimersByTimeAsync(3000);
  await sampler.stop();
  expect([errors.length, status.mock.calls.length]).toEqual([1, 1]);
});

import { expect, it, onTestFinished, vi } from 'vitest';
import { RunningTasks } from './running-tasks.ts';

it('names the long tasks with what they are doing, until they end', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const tasks = new RunningTasks();
  const first = tasks.add('seed 1', () => 'main phase');
  vi.advanceTimersByTime(12_000);
  tasks.add('seed 2');
  first.onActivity(() => 'final reads');
  expect(tasks.after('0 trials')).toBe('0 trials; seed 1, 12 s: final reads');
  first[Symbol.dispose]();
  vi.advanceTimersByTime(5_000);
  expect(tasks.after('1 trial')).toBe('1 trial; seed 2, 5 s: running');
});

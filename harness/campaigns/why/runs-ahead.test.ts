import { expect, it } from 'vitest';
import { RunsAhead } from './runs-ahead.ts';

it('hands out runs in order, and removes the others once they have stopped', async () => {
  const events: string[] = [];
  const ahead = new RunsAhead<string>();
  const untilCanceled = (cancel: AbortSignal): Promise<string> =>
    new Promise((_, reject) => {
      cancel.addEventListener('abort', () => {
        events.push('canceled');
        reject(new Error('stopped early'));
      });
    });
  ahead.start(
    'a',
    async () => 'result of a',
    async () => void events.push('removed a'),
  );
  ahead.start('b', untilCanceled, async () => void events.push('removed b'));
  expect(await ahead.take('a')).toBe('result of a');
  expect(events).toEqual([]);
  expect(await ahead.take('c')).toBeUndefined();
  expect(events).toEqual(['canceled', 'removed b']);
  expect(await ahead.take('b')).toBeUndefined();
});

import { expect, it } from 'vitest';
import { realTime } from '../../../harness/core/time/run-time.ts';
import { untilDone } from './until-done.ts';

it('does not report the last error again, without its rank, when the start is aborted', async () => {
  const start = new AbortController();
  const reported: unknown[] = [];
  const write = () => {
    if (reported.length > 0) start.abort();
    throw new Error('no quorum');
  };
  const done = untilDone({ name: 'store' }, realTime, start.signal, (_, call) => call('write', write), {
    onError: (text, rank) => void reported.push([text, rank]),
  });
  await expect(done).rejects.toThrow('write: no quorum');
  expect(reported).toEqual([['write: no quorum', 0]]);
});

import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { timeoutSignal } from './run-time.ts';

function withFormerListener(timeout: AbortSignal): AbortSignal {
  const either = AbortSignal.any([new AbortController().signal, timeout]);
  const listener = () => {};
  timeout.addEventListener('abort', listener);
  timeout.removeEventListener('abort', listener);
  return either;
}

it('a timeout within AbortSignal.any survives garbage collection', async () => {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const either = withFormerListener(timeoutSignal(200.5));
  expect(either.aborted).toBe(false);
  for (let round = 0; round < 100 && !either.aborted; round++) {
    collect();
    await sleep(20);
  }
  expect(either.aborted).toBe(true);
  expect((either.reason as Error).name).toBe('TimeoutError');
});

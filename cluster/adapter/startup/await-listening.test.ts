import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import type { Node } from '../../../harness/core/environment.ts';
import type { RunTime } from '../../../harness/core/time/run-time.ts';
import { awaitListening } from './await-listening.ts';

it.each([
  ['running', 3],
  ['paused', 0],
])(
  'a %s node behind a proxy that accepts every connection is ready after %d pauses',
  async (state, expected) => {
    const proxy = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
    onTestFinished(() => void proxy.close());
    await once(proxy, 'listening');
    let pauses = 0;
    const time = { sleep: async () => void pauses++ } as unknown as RunTime;
    const node = {
      hasPortProxy: true,
      endpoint: () => ({ host: '127.0.0.1', port: (proxy.address() as AddressInfo).port }),
      listen: () => ({ host: '0.0.0.0', port: 7000 }),
      listeningPorts: async () => (pauses < 3 ? [7001] : [7000, 7001]),
      state: async () => state,
    } as unknown as Node;
    await awaitListening(node, time, new AbortController().signal);
    expect(pauses).toBe(expected);
  },
);

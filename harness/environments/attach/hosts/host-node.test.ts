import { expect, it, vi } from 'vitest';
import { HostNode, type HostPlace } from './host-node.ts';

function podWithoutVolume() {
  const run = vi.fn(async () => ({ stdout: 'paused 7', status: 0 }));
  const node = new HostNode('db-0', {
    place: { shell: { facts: { pids: [] }, run } } as unknown as HostPlace,
    stop: () => Promise.resolve(),
    refuseEnd() {
      throw new Error('a kill would destroy the data');
    },
    program: undefined,
    restartPolicy: undefined,
    endpoint: () => ({ host: '127.0.0.1', port: 1 }),
    portNumber: () => 1,
    addressOf: () => '127.0.0.1',
    onUnexpectedExit: () => undefined,
    note: () => undefined,
  });
  return { node, run };
}

it.each(['SIGKILL', 'SIGTERM'] as const)(
  '%s is not sent to a node whose data would be lost',
  async (signal) => {
    const { node, run } = podWithoutVolume();
    await expect(node.signal(signal)).rejects.toThrow('would destroy the data');
    expect(run).not.toHaveBeenCalled();
  },
);

it('such a node can still be paused', async () => {
  const { node, run } = podWithoutVolume();
  await node.signal('SIGSTOP');
  expect(run).toHaveBeenCalledOnce();
});

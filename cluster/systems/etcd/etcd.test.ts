import { expect, test, vi } from 'vitest';
import type { StoreNode } from '../../adapter/adapter.ts';
import { etcd } from './etcd.ts';

test.each([
  ['3.4.23', 'ETCD_EXPERIMENTAL_SNAPSHOT_CATCHUP_ENTRIES=7'],
  ['3.5.21', 'ETCD_EXPERIMENTAL_SNAPSHOT_CATCHUP_ENTRIES=7'],
  ['3.6.0', 'ETCD_SNAPSHOT_CATCHUP_ENTRIES=7'],
  ['3.7.0-alpha.0', 'ETCD_SNAPSHOT_CATCHUP_ENTRIES=7'],
  ['3.10.1', 'ETCD_SNAPSHOT_CATCHUP_ENTRIES=7'],
])('etcd %s gets only %s', async (version, setting) => {
  const ports = { client: 'localhost:1', peer: 'localhost:2' };
  const run: StoreNode['run'] = async () =>
    `etcd Version: ${version}\nGit SHA: 0000000\nGo Version: go1.23.5`;
  const node = {
    name: 'n1',
    data: '/data',
    listen: ports,
    advertise: ports,
    allNodes: [],
    settings: { snapshotEntries: 7 },
    run,
  } as unknown as StoreNode;
  const store = etcd({ snapshotCount: 7 });
  await store.setUp?.(node, new AbortController().signal);
  expect((store.start(node) as readonly string[]).filter((word) => /catchup/i.test(word))).toEqual([setting]);
});

test('a leaving member is not asked for its keys, and has no status once Raft has stopped', async () => {
  const raft = { id: 'a1', term: 4 };
  using fetched = vi.spyOn(globalThis, 'fetch');
  fetched.mockImplementation(async () => new Response(`"raft.status": ${JSON.stringify(raft)}`));
  const node = { name: 'n1', url: 'http://localhost:1', peers: [] } as never;
  const { signal } = new AbortController();
  const store = etcd();
  await expect(store.leave?.(node, signal)).rejects.toThrow('no peer lists n1');
  expect(await store.status?.(node, signal)).toEqual({ term: 4 });
  expect(fetched).toHaveBeenCalledOnce();
  raft.id = '0';
  await expect(store.status?.(node, signal)).rejects.toThrow('Raft has stopped');
});

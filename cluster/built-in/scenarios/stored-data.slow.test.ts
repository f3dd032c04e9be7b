// Later versions must be able to open data directories of earlier versions. cluster/built-in/server/storage/STORAGE.md names the
// versions that wrote these.

import { execFileSync } from 'node:child_process';
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, expect, test } from 'vitest';
import { registerSystem } from '../system/register-system.ts';
import { type ProcessNodes, processNodes } from './process-node.fixture.ts';

const members = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7'];
/** By format: three voters and four unused members, with a snapshot after 50 entries and more entries after it. */
const archives = {
  3: {
    k0: 'seventy',
    k1: 64,
    k2: 65,
    k3: 66,
    k4: 67,
    k5: 68,
    k6: 69,
    json: { nested: [1, null, 'ü'] },
  },
  /** With transactions before and after the snapshot. */
  4: { k1: 36, ann: -20, bob: 20, log: Array.from({ length: 20 }, (_, i) => i), lock: 'ann' },
};

let cluster: ProcessNodes | undefined;
let directory: string | undefined;
afterEach(async () => {
  await cluster?.cleanUp();
  if (directory !== undefined) await rm(directory, { recursive: true, force: true });
});

test.each([3, 4] as const)('every node serves data of format %i and accepts new writes', async (format) => {
  const stored = archives[format];
  const archive = fileURLToPath(new URL(`testdata/register-format-${format}.tar.gz`, import.meta.url));
  directory = await mkdtemp(join(tmpdir(), 'faultline-stored-'));
  execFileSync('tar', ['-xzf', archive, '-C', directory]);
  cluster = await processNodes(members, ['client', 'peer']);
  const voters = cluster.nodes.slice(0, 3);
  const system = registerSystem({ voters: voters.map(({ name }) => name) });
  for (const node of voters) {
    await mkdir(dirname(node.dataDirectory), { recursive: true });
    await rm(node.dataDirectory, { recursive: true, force: true });
    await rename(join(directory, node.name, 'data'), node.dataDirectory);
    await system.start(node, cluster.nodes);
  }
  const signal = AbortSignal.timeout(60_000);
  for (const node of voters) {
    await system.awaitReady(node, signal);
    const client = await system.openClient(node, signal);
    const answer = async (f: string, key: string, value?: number) => {
      const call = { f, key, ...(value === undefined ? {} : { value }) };
      // Retries until there is a leader.
      for (;;) {
        const outcome = await client.invoke(call, signal);
        if (outcome.type === 'ok') return outcome;
        signal.throwIfAborted();
      }
    };
    for (const [key, value] of Object.entries(stored)) {
      expect(await answer('read', key), `${key} at ${node.name}`).toEqual({ type: 'ok', value });
    }
    await answer('write', 'k1', 100);
    expect(await answer('read', 'k1')).toEqual({ type: 'ok', value: 100 });
    await answer('write', 'k1', stored.k1);
    if (format === 4) {
      const unlock = { if: [{ key: 'lock', version: 21 }], then: [] };
      expect(await client.invoke({ f: 'txn', value: unlock }, signal)).toMatchObject({
        value: { branch: 'then' },
      });
    }
    await client.close();
  }
});

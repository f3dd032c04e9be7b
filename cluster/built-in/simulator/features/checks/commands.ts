// Reads, writes and transactions.

import type { CheckedCluster } from '../checked-cluster.ts';
import { ensure, ensureEqual, type FeatureCheck } from '../feature-check.ts';
import { compareKeys, follow } from '../follow-model.ts';
import { RegisterModel } from '../register-model.ts';

async function followsModel(cluster: CheckedCluster): Promise<void> {
  const model = new RegisterModel(cluster.random);
  for (let round = 0; round < 3; round++) {
    for (let step = 0; step < 30; step++) {
      await follow(cluster, model.drawCommand());
      await follow(cluster, model.drawTransaction());
    }
    await cluster.restartAll();
    await compareKeys(cluster, model);
  }
}

async function versionsIncrease(cluster: CheckedCluster): Promise<void> {
  const { api } = cluster;
  const transact = (body: object) => api.succeeds(cluster.anyNode(), ['POST /txn', body]);
  const isAt = async (version: number): Promise<boolean> =>
    (await transact({ if: [{ key: 'k', version }] }))['branch'] === 'then';
  let previous: number | undefined;
  for (let round = 0; round < 4; round++) {
    await api.succeeds(cluster.anyNode(), ['PUT /registers/k', 1]);
    const { results } = await transact({ then: [{ op: 'read', key: 'k' }] });
    const version = (results as { version?: number }[] | undefined)?.[0]?.version;
    ensure(version !== undefined, 'a read in a transaction returned no version');
    if (round === 2) await cluster.restartAll();
    ensure(await isAt(version), `a condition on the current version ${version} failed`);
    if (previous !== undefined) {
      ensure(version > previous, `a write changed the version from ${previous} to ${version}`);
      ensure(!(await isAt(previous)), `a condition on the outdated version ${previous} held`);
      await transact({ then: [{ op: 'delete', key: 'k' }] });
    }
    previous = version;
  }
  ensure(!(await isAt(0)), 'a condition on the version of a deleted key held');
}

async function listsAreBounded({ api }: CheckedCluster): Promise<void> {
  const append = (length: number) => ['POST /registers/list/append', 'x'.repeat(length)] as const;
  // Each element adds two quotes, and a comma or the closing bracket.
  const length = 2 ** 16 - 3;
  for (let n = 0; n < 15; n++) await api.succeeds('n1', append(length));
  await api.isRefused('n1', append(length), 'list-full');
  await api.succeeds('n1', append(length - 1));
  await api.isRefused('n1', ['POST /txn', { then: [{ op: 'append', key: 'list', value: 1 }] }], 'impossible');
  const { value = [] } = await api.succeeds('n1', ['GET /registers/list']);
  ensureEqual('the size of the full list', JSON.stringify(value).length, 2 ** 20);
}

export const commandChecks: readonly FeatureCheck[] = [
  {
    claim: 'commands and transactions follow their specification across restarts',
    flags: ['--snapshot-every=50'],
    run: followsModel,
  },
  {
    claim: 'every change increases the version of its key',
    flags: ['--snapshot-every=2'],
    run: versionsIncrease,
  },
  { claim: 'a list holds up to 1 MiB', nodes: 1, run: listsAreBounded },
];

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { storeSystem } from '../../../cluster/adapter/store-system.ts';
import { planTest } from '../../plan/plan-test.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { runTest } from '../run-test.ts';

const nodes = ['n1', 'n2'];
const roles = { roles: { db: { count: 2, raft: true }, app: { count: 2 } }, clients: 'app' };

it.each<[string, object, readonly unknown[]]>([
  ['raft', {}, [undefined, undefined, true]],
  ['raft', { availableWithMajority: true }, [undefined, nodes, true]],
  ['raft', roles, [true, ['db-1', 'db-2'], true]],
  ['strictCas', {}, [true, nodes, undefined]],
  ['availableWithMajority', { raft: false, availableWithMajority: true }, [undefined, undefined, true]],
])('a run whose adapter reads %s saves only the other claims, with %j', async (name, fields, claims) => {
  const out = await mkdtemp(join(tmpdir(), 'faultline-claims-'));
  onTestFinished(() => rm(out, { recursive: true, force: true }));
  const adapter = {
    name: 'kv',
    start: () => ['true'],
    read() {},
    write() {},
    raft: true,
    strictCas: true,
    ...fields,
  };
  const size = fields === roles ? {} : { nodes: 2 };
  const planned = planTest({ workload: 'register', system: storeSystem(adapter), nemesis: [], out, ...size });
  // The run needs no nodes to get this far.
  const up = () => Promise.reject(new Error(`${name} is ${Reflect.get(adapter, name)}`));
  const { run, directory } = await runTest({ ...planned, environment: { ...planned.environment, up } });
  expect(run.notes).toContainEqual(expect.stringContaining(`reads its member '${name}' itself`));
  for (const { plan } of [run, await readSavedRun(directory.path)]) {
    expect([plan.declaresRaft, plan.nodesAvailableWithMajority, plan.strictCas]).toEqual(claims);
    expect(plan.misspelledFields).toEqual([{ name, meant: name }]);
  }
});

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { storeSystem } from '../../../cluster/adapter/store-system.ts';
import { planTest } from '../../plan/plan-test.ts';
import { runTest } from '../run-test.ts';

const server = `const [host, port] = process.argv[1].split(':');
net.createServer((socket) => socket.on('error', () => {})).listen(port, host);`;

it("Faultline's own reads during a run withdraw no claim", { timeout: 300_000 }, async () => {
  const out = await mkdtemp(join(tmpdir(), 'faultline-claims-'));
  onTestFinished(() => rm(out, { recursive: true, force: true }));
  const values = new Map<string, number>();
  const system = storeSystem({
    name: 'kv',
    raft: true,
    strictCas: true,
    availableWithMajority: true,
    start: ({ listen }) => [process.execPath, '-e', server, listen.client],
    leads: ({ number }) => number === 1,
    read: async (_, key) => values.get(key),
    write: async (_, key, value) => void values.set(key, value),
  });
  const test = { workload: 'register', environment: 'local', nodes: 2, nemesis: [], timeLimitMs: 500 };
  const { run } = await runTest(planTest({ ...test, system, out }));
  expect(run.problems).toEqual([]);
  expect(run.plan).toMatchObject({ declaresRaft: true, strictCas: true });
  expect(run.plan.misspelledFields).toBeUndefined();
});

// How `--bin` configures a run, and which inputs it rejects.

import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { topologyOf } from '../../../cluster/systems/maelstrom/topologies.ts';
import type { TestConfig } from '../config/test-config.ts';
import { planTest } from '../plan-test.ts';

const plan = (config: Partial<TestConfig>) =>
  planTest({ workload: 'broadcast', bin: `${process.execPath} -e 1`, nemesis: ['partition'], ...config });

it('nodes are numbered from 0, and there may be many', () => {
  expect(plan({ nodes: 25 }).summary.nodes.at(-1)).toBe('n24');
  expect(plan({ nodes: ['a', 'b'] }).summary.nodes).toEqual(['a', 'b']);
  expect(() => plan({ nodes: 51 })).toThrow('allowed: 1 to 50');
});

it('the default fault is a partition, or none for a single node', () => {
  const faults = (nodes: number) => planTest({ workload: 'echo', bin: process.execPath, nodes }).faults;
  expect(faults(3)).toEqual(['partition']);
  expect(faults(1)).toEqual([]);
});

it.each<[Partial<TestConfig>, string]>([
  [{ bin: './missing' }, './missing does not exist'],
  [{ bin: ' ' }, 'name an executable'],
  [{ topology: 'gird' }, "did you mean 'grid'?"],
  [{ workload: 'set' }, 'use g-set or broadcast'],
  [{ environment: 'docker' }, 'need --env local or sim, not docker'],
  [{ nemesis: ['reset'] }, 'reset is not possible'],
  [{ workload: 'queue' }, 'calls enqueue, dequeue on a queue'],
])('%o is refused', (config, message) => {
  expect(() => plan(config)).toThrow(message);
});

it('rejects a file that is not executable, and suggests the command to fix it', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const file = join(directory, 'node.py');
  await writeFile(file, '');
  expect(() => plan({ bin: `${file} --fast` })).toThrow(`chmod +x ${file}`);
  await chmod(file, 0o755);
  expect(plan({ bin: `${file} --fast` }).summary.system).toEqual({
    name: 'node.py',
    command: `${file} --fast`,
  });
});

it('a topology has each link in both directions, and reaches all nodes', () => {
  const nodes = Array.from({ length: 7 }, (_, i) => `n${i}`);
  for (const name of ['grid', 'line', 'total', 'tree', 'tree3'] as const) {
    const topology = topologyOf(name, nodes);
    const reached = new Set(['n0']);
    for (const node of reached) for (const next of topology[node] ?? []) reached.add(next);
    expect([...reached].sort()).toEqual(nodes);
    for (const node of nodes) for (const next of topology[node] ?? []) expect(topology[next]).toContain(node);
  }
  expect(topologyOf('grid', nodes)['n4']).toEqual(['n1', 'n3', 'n5']);
});

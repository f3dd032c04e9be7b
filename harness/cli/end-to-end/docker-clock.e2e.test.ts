// A wrong clock in a container leads to a violation, if the nodes depend on it: here a mutant that uses it for leases.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Call, Outcome } from '../../../checkers/history/operation.ts';
import { registerSystem } from '../../../cluster/built-in/system/register-system.ts';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { dockerEnvironment } from '../../../docker/provider.ts';
import type { Node } from '../../core/environment.ts';

await describeDocker('a clock that is set back in a container', () => {
  it('makes a replaced leader return a stale value', { timeout: 400_000 }, async () => {
    const signal = AbortSignal.timeout(400_000);
    const system = registerSystem({ heartbeatMs: 100, electionMs: 3_000, mutant: 'wall-clock-lease' });
    const directory = await mkdtemp(join(tmpdir(), 'faultline-clock-'));
    try {
      await using environment = await dockerEnvironment().up({
        nodes: ['n1', 'n2', 'n3'],
        ports: system.ports,
        directory,
        signal,
        needs: ['clock'],
        onUnexpectedExit: () => {},
      });
      const { nodes, net } = environment;
      for (const node of nodes) await system.setUp(node, nodes);
      for (const node of nodes) await system.start(node, nodes);
      for (const node of nodes) await system.awaitReady(node, signal);
      const invoke = async (node: Node, call: Omit<Call, 'key'>): Promise<Outcome> => {
        const client = await system.openClient(node, signal);
        try {
          return await client.invoke({ ...call, key: 'a' }, AbortSignal.timeout(20_000));
        } finally {
          await client.close();
        }
      };
      const leaderOf = async (some: readonly Node[]): Promise<Node> => {
        for (;;) {
          const [claim] = (await system.leaders?.(some, signal)) ?? [];
          const leader = some.find(({ name }) => name === claim?.node);
          if (leader !== undefined) return leader;
        }
      };

      const old = await leaderOf(nodes);
      const others = nodes.filter((node) => node !== old);
      expect(await invoke(old, { f: 'write', value: 'old' })).toEqual({ type: 'ok' });
      const names = others.map(({ name }) => name);
      await net.cut(
        new Map([[old.name, new Set(names)], ...names.map((name) => [name, new Set([old.name])] as const)]),
      );
      expect(await invoke(await leaderOf(others), { f: 'write', value: 'new' })).toEqual({ type: 'ok' });
      expect((await invoke(old, { f: 'read' })).type).toBe('fail');
      await old.clock?.bump(-60_000);
      expect(await invoke(old, { f: 'read' })).toEqual({ type: 'ok', value: 'old' });
    } finally {
      await rm(directory, { recursive: true, force: true });
    }
  });
});

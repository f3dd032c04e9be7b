import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Node } from '../core/environment.ts';
import { configFromArgv } from './flags/config-command.ts';
import { planConfig } from './plan-config.ts';

let directory = '';
beforeAll(async () => void (directory = await mkdtemp(join(tmpdir(), 'faultline-arguments-'))));
afterAll(() => rm(directory, { recursive: true, force: true }));

const planned = (...argv: string[]) => planConfig(configFromArgv(['test', 'register', ...argv]));

describe('--follow-leader', () => {
  const store = `export default {
    name: 'leader-only',
    start: () => ['true'],
    connect: ({ name }) => name,
    read() {},
    write(name) {
      if (name !== 'n2') throw Object.assign(new Error('not the leader'), { definite: true });
    },
  };`;

  async function writeAtFirstNode(...flags: string[]) {
    const file = join(directory, 'store.mjs');
    await writeFile(file, store);
    const { system } = (await planned('--system', file, ...flags)).plan;
    const at = () => ({ host: 'h', port: 1 });
    const [first, second] = ['n1', 'n2'].map(
      (name) => ({ name, dataDirectory: '/d', listen: at, endpoint: at, peer: at }) as unknown as Node,
    ) as [Node, Node];
    system.adopt([first, second]);
    const { signal } = new AbortController();
    return (await system.openClient(first, signal)).invoke({ f: 'write', key: 'k', value: 1 }, signal);
  }

  it('forwards a rejected call, even if the adapter does not ask for it', async () => {
    expect(await writeAtFirstNode('--follow-leader')).toMatchObject({ type: 'ok', node: 'n2' });
    expect(await writeAtFirstNode()).toMatchObject({ type: 'fail' });
  });

  it('is refused for built-in systems, and for files with a whole system', async () => {
    const whole = join(directory, 'whole.mjs');
    await writeFile(whole, 'export default { openClient() {} };');
    for (const system of ['register', 'etcd', whole])
      await expect(planned('--system', system, '--follow-leader')).rejects.toThrow(
        '--follow-leader needs an adapter, such as --system ./my-store.mjs',
      );
  });
});

describe('--keep-connections', () => {
  it('replaces the clients of an adapter with connections, and is rejected for other systems', async () => {
    const { system } = (
      await planned('--env', 'sim', '--system', 'redis', '--nemesis', 'kill', '--keep-connections')
    ).plan;
    expect(system.openKeptClient).toBe(Reflect.get(system, 'openClient'));
    await expect(planned('--keep-connections')).rejects.toThrow('needs an adapter with a connect function');
  });
});

it('refuses egress: false where nothing can enforce it', async () => {
  const plan = async (egress: boolean | undefined, environment: 'local' | 'sim' | 'docker') => {
    const system = join(directory, `egress-${egress}.mjs`);
    await writeFile(
      system,
      `export default { name: 'a', start: () => ['true'], read() {}, write() {}, egress: ${egress} };`,
    );
    return (await planConfig({ workload: 'register', system, environment })).warnings;
  };
  await expect(plan(false, 'local')).rejects.toThrow('--env local cannot enforce egress: false');
  for (const environment of ['sim', 'docker'] as const) expect(await plan(false, environment)).toEqual([]);
  for (const egress of [true, undefined]) expect(await plan(egress, 'local')).toEqual([]);
});

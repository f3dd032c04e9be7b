import { describe, expect, it } from 'vitest';
import { smallestSize } from '../../../workloads/registry.ts';
import type { EnvironmentOptions, EnvironmentProvider } from '../../api/environment.ts';
import type { Node } from '../../api/node.ts';
import type { Client, System } from '../../api/system.ts';
import type { Workload } from '../../api/workload.ts';
import { none } from '../../generator/sources.ts';
import { adoptConfig, adoptSystem, adoptWorkload, publishSystem } from './adopt.ts';

class Counting implements System {
  readonly name = 'counting';
  readonly ports = [];
  readonly listsOutage = 'a member of its own';
  #starts = 0;
  get description(): { starts: number } {
    return { starts: this.#starts };
  }
  async start(): Promise<void> {
    this.#starts++;
  }
  async setUp(): Promise<void> {}
  async awaitReady(): Promise<void> {}
  async stop(): Promise<void> {}
  openClient(): Promise<Client> {
    return Promise.reject(new Error('no clients'));
  }
}

const node = { name: 'n1' } as Node;
const withMembers = (members: object): System => Object.assign(new Counting(), members);

describe('a system', () => {
  it('keeps its methods, its private state and its getters', async () => {
    const system = adoptSystem(new Counting());
    await { ...system }.start(node, [node]);
    expect(system.description).toEqual({ starts: 1 });
  });

  it('cannot set an internal member, and gets defaults', async () => {
    const system = adoptSystem(withMembers({ extra: 1, faults: undefined, warnings: async () => {} }));
    expect(system).not.toHaveProperty('extra');
    expect(system).not.toHaveProperty('leaders');
    expect(system.listsOutage('an error')).toBe(false);
    expect(system.faults).toEqual({});
    expect(await system.warnings([], AbortSignal.abort())).toEqual([]);
  });

  it('is refused if its software is not an object', () => {
    expect(() => adoptSystem(withMembers({ software: 'etcd' }))).toThrow("{ packages: ['etcd-server'] }");
  });

  it('of ours hides its internal members from a user, and gets them back from a changed copy', () => {
    const ours = { ...adoptSystem(withMembers({ leaderless: true })), listsOutage: () => true };
    const { leaderless: _, ...copy } = publishSystem(ours);
    expect(copy).not.toHaveProperty('listsOutage');
    const system = adoptSystem({ ...copy, name: 'changed' });
    expect([system.name, system.leaderless, system.listsOutage('an error')]).toEqual([
      'changed',
      undefined,
      true,
    ]);
  });
});

describe('a workload', () => {
  const plain: Workload = {
    name: 'own',
    generator: none,
    required: [],
    checker: { checker: 'linearizable', model: 'register' },
  };
  const adopted = (members: object) => ({ ...adoptWorkload({ ...plain, ...members }) });

  it.each([true, null, () => 1, { generator: none }])('is refused with %o for a last phase', (value) => {
    expect(() => adopted({ recheck: value })).toThrow('has an invalid recheck');
    expect(() => adopted({ closingGenerator: value })).toThrow('has an invalid closingGenerator');
  });

  it('keeps the phases that have a generator', () => {
    const phases = { recheck: { quietTimeMs: 0, generator: none }, closingGenerator: none };
    expect(adopted(phases)).toEqual({ ...plain, ...phases });
  });

  it('is also adopted when a function makes it', () => {
    const { workload } = adoptConfig({ workload: () => ({ ...plain, extra: 1 }) });
    expect(typeof workload === 'function' && { ...workload(smallestSize) }).toEqual(plain);
  });
});

it('an environment keeps its methods', async () => {
  const own: EnvironmentProvider = {
    name: 'own',
    async up() {
      throw new Error(this.name);
    },
  };
  const environment = adoptConfig({ workload: 'register', environment: own })
    .environment as EnvironmentProvider;
  await expect(environment.up({} as EnvironmentOptions)).rejects.toThrow('own');
});

import { describe, expect, it } from 'vitest';
import { smallestSize } from '../../../workloads/registry.ts';
import type { EnvironmentOptions, EnvironmentProvider, UnexpectedExit } from '../../api/environment.ts';
import type { Node } from '../../api/node.ts';
import type { Client, System } from '../../api/system.ts';
import type { Workload } from '../../api/workload.ts';
import { none } from '../../generator/sources.ts';
import { adoptConfig, adoptSystem, adoptWorkload, publishSystem } from './adopt.ts';

class Counting implements System {
  readonly name = 'counting';
  readonly ports = [];
  readonly explainExit = 'a member of its own';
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
const exit: UnexpectedExit = { node: 'n1', code: 3, signal: null, lastWords: '' };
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
    expect(system.explainExit(exit, false)).toBeUndefined();
    expect(system.faults).toEqual({});
    expect(await system.warnings([], AbortSignal.abort())).toEqual([]);
  });

  it('explains exits with excuseExit, also in a role', () => {
    const own = withMembers({
      excuseExit(this: System, { code }: UnexpectedExit) {
        return `${this.name} ${code}`;
      },
    });
    const roles = [{ name: 'db', nodes: ['n1'], clientNodes: [], system: own }];
    expect(adoptSystem(own).explainExit(exit, false)).toBe('counting 3');
    expect(adoptSystem(withMembers({ roles })).roles?.[0]?.system.explainExit(exit, false)).toBe(
      'counting 3',
    );
  });

  it('of ours hides its internal members from a user, and gets them back from a changed copy', () => {
    const ours = { ...adoptSystem(withMembers({ leaderless: true })), explainExit: () => 'internal' };
    const { leaderless: _, ...copy } = publishSystem(ours);
    expect(copy).not.toHaveProperty('explainExit');
    const system = adoptSystem({ ...copy, name: 'changed' });
    expect([system.name, system.leaderless, system.explainExit(exit, false)]).toEqual([
      'changed',
      undefined,
      'internal',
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

  it.each([true, null, () => 1, { times: 2 }])(
    'may have its own recheck and closingGenerator: %s',
    (value) => {
      expect(adopted({ recheck: value, closingGenerator: value })).toEqual(plain);
    },
  );

  it('keeps the phases that have a generator', () => {
    const phases = { recheck: { quietTimeMs: 0, generator: none }, closingGenerator: none };
    expect(adopted(phases)).toEqual({ ...plain, ...phases });
    expect(() => adopted({ recheck: { generator: none } })).toThrow('needs quietTimeMs');
  });

  it('is also adopted when a function makes it', () => {
    const { workload } = adoptConfig({ workload: () => ({ ...plain, extra: 1 }) });
    expect(typeof workload === 'function' && { ...workload(smallestSize) }).toEqual(plain);
  });
});

it("an environment's onExcusedExit reports an exit after a disk error", async () => {
  const exits: UnexpectedExit[] = [];
  const own: EnvironmentProvider = {
    name: 'own',
    async up({ onExcusedExit }) {
      onExcusedExit?.('n2');
      throw new Error(this.name);
    },
  };
  const environment = adoptConfig({ workload: 'register', environment: own })
    .environment as EnvironmentProvider;
  const options = { onUnexpectedExit: (seen: UnexpectedExit) => void exits.push(seen) } as EnvironmentOptions;
  await expect(environment.up(options)).rejects.toThrow('own');
  expect(exits).toMatchObject([{ node: 'n2', failedDiskCalls: { ofProcess: 1 } }]);
});

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { describe, expect, it, vi } from 'vitest';
import type { Node } from '../../harness/core/environment.ts';
import { version } from '../../harness/core/version.ts';
import { SwitchWatch } from '../released/adapter/own-switches.ts';
import type { Store, StoreNode } from './adapter.ts';
import { fieldShapes } from './field-shapes.ts';
import { storeSystem } from './store-system.ts';

const nothing = (): void => {};
const plain = { name: 'kv', start: () => ['true'], read: nothing, write: nothing };
const unpinned = (fields: object) => storeSystem({ ...plain, ...fields });
const pinned = (fields: object) => unpinned({ faultline: '0.8', ...fields });
const withRole = (db: object) => ({ roles: { db, app: {} }, clients: 'app' });
const fault = { about: 'flushes', start: nothing, stop: nothing };

describe('the member faultline', () => {
  it.each([
    ['0.8', '0.8'],
    ['0.8.0', '0.8'],
    ['0.8.3', '0.8'],
    ['0.9', '0.8'],
    ['0.10', '0.10'],
    ['0.10.1', '0.10'],
    [version(), expect.any(String)],
  ])('pins with %s', (faultline, pin) => {
    for (const layout of [{}, withRole({})])
      expect(unpinned({ faultline, ...layout })).toMatchObject({ pin, definitionWarnings: [] });
  });

  it.each(['0.11', '1.0.0'])('is refused with %s', (faultline) => {
    expect(() => unpinned({ faultline })).toThrow('upgrade Faultline');
  });

  it.each<[object, number]>([
    [{ faultline: 0.8 }, 1],
    [{ faultline: '^0.8' }, 1],
    [{ faultline: '0.7' }, 1],
    [{ faultLine: '0.8' }, 1],
    [{ faultline: './bin/faultline' }, 0],
    [{ faultline: { runs: 0 } }, 0],
  ])("is the adapter's own in %o, with %i warnings", (fields, count) => {
    const { pin, definitionWarnings } = unpinned({ ...fields, helper: nothing });
    expect(pin).toBeUndefined();
    expect(definitionWarnings).toEqual(Array(count).fill(expect.stringContaining("write faultline: '0.10'")));
  });
});

it.each<[object, true | undefined]>([
  [{}, undefined],
  [{ raft: { electionMs: 5 } }, undefined],
  [{ faultline: '0.8', strictCas: true }, undefined],
  [{ strictCas: false }, true],
  [withRole({ afterEveryStart: nothing }), true],
])('%o has usesFieldOf07: %s', (fields, expected) => {
  expect(unpinned(fields).usesFieldOf07).toBe(expected);
});

describe('the fields delete and maxValueBytes', () => {
  const client = () => ['true'];
  const register = { read: nothing, write: nothing };

  it.each<object>([
    { delete: nothing },
    { delete: nothing, ...withRole({}) },
    { delete: nothing, objects: { register } },
    { delete: true, objects: { register: { ...register, delete: nothing } } },
    { delete: true, client },
    { delete: true, client, objects: { register: ['read', 'write', 'delete'] } },
  ])('reach the system from %o', (fields) => {
    expect(pinned({ ...fields, maxValueBytes: 500 })).toMatchObject({
      deletesRegisters: true,
      maxValueBytes: 500,
      objects: { register: ['read', 'write', 'delete'] },
    });
  });

  it.each([nothing, 500, 'text'])("are the adapter's own without a pin, as %o", (value) => {
    const system = unpinned({ delete: value, maxValueBytes: value, deleted: [] });
    expect(system).toMatchObject({ objects: { register: ['read', 'write'] }, definitionWarnings: [] });
    expect([system.deletesRegisters, system.maxValueBytes]).toEqual([undefined, undefined]);
  });

  it('are not implied by a call in objects', () => {
    const objects = { register: { ...register, delete: nothing }, kv: { delete: nothing } };
    expect(pinned({ objects }).deletesRegisters).toBeUndefined();
  });

  it.each<[object, string]>([
    [{ delete: 'DEL' }, 'an invalid delete'],
    [{ delete: true }, 'no such call'],
    [{ delete: nothing, client }, 'write delete: true'],
    [{ maxValueBytes: '1MB' }, 'an integer of at least 16'],
    [{ maxValueBytes: 8 }, 'an integer of at least 16'],
    [{ maxValueBytes: 99, client, objects: { set: ['add', 'read'] } }, 'is for registers'],
    [withRole({ delete: nothing }), 'move it to the top'],
  ])('are refused as %o', (fields, message) => {
    expect(() => pinned(fields)).toThrow(message);
  });
});

describe('a pinned adapter', () => {
  class Helpers {
    request(): void {}
  }
  class Hooks {
    prepare(): void {}
  }

  it('is refused for any field of the wrong shape', () => {
    for (const field of [...Object.keys(fieldShapes), 'state'])
      expect(() => pinned({ [field]: -1 })).toThrow(`has an invalid ${field}; expected`);
  });

  it.each<[object, string]>([
    [{ neverLoged: ['a'] }, "unknown field 'neverLoged'; did you mean 'neverLogged'?"],
    [{ isLeader: nothing }, "did you mean 'leads'?"],
    [{ pool: [] }, "into the module, or under 'own'"],
    [withRole({ cuont: 2 }), "role db with the unknown field 'cuont'; did you mean 'count'?"],
    [withRole({ restart: true }), 'role db with an invalid restart'],
    [withRole({ faultline: '0.8' }), 'move it to the top'],
    [withRole(new Hooks()), "inherited member 'prepare'"],
    [{ actions: { act: nothing }, always: new Helpers() }, "always with the inherited member 'request'"],
    [{ faults: { flush: { ...fault, tookEfect: nothing } } }, "did you mean 'tookEffect'?"],
    [withRole({ faults: { flush: { ...fault, pid: 0 } } }), "a fault flush with the unknown field 'pid'"],
    [{ roles: { db: {}, app: {} } }, 'must say which of its roles'],
    [{ compose: 'compose.yaml' }, 'has both compose and start'],
    [{ clients: 'app' }, 'needs roles or compose'],
    [{ always: { holds: nothing } }, 'has no actions'],
  ])('is refused with %o', (fields, message) => {
    expect(() => pinned(fields)).toThrow(message);
  });

  it('may be an instance of a class whose methods are fields', () => {
    const load = (instance: object) => storeSystem(Object.assign(instance, plain, { faultline: '0.8' }));
    expect(load(new Hooks()).pin).toBe('0.8');
    expect(() => load(new Helpers())).toThrow("unknown field 'request'");
  });

  it('may have anything under own, which is not read', () => {
    const adapter: Store = {
      ...plain,
      ...withRole({ own: 1, faults: { flush: { ...fault, own: 2 } } }),
      faultline: '0.8',
      get own(): never {
        throw new Error('own was read');
      },
    };
    expect(storeSystem(Object.freeze(adapter)).definitionWarnings).toEqual([]);
  });

  it('cannot read a setting that it does not declare', () => {
    const node = { name: 'n1', endpoint: () => ({}) } as unknown as Node;
    const settingsIn = (load: typeof pinned): StoreNode['settings'] => {
      const logFiles = vi.fn<(view: StoreNode) => string[]>(() => []);
      const system = load({ settings: { size: [1, 2] }, logFiles });
      system.settings?.choose({ size: 2 });
      system.logs?.files?.(node);
      return logFiles.mock.lastCall?.[0].settings ?? {};
    };
    const settings = settingsIn(pinned);
    expect(() => settings['sise']).toThrow("unknown setting 'sise'; did you mean 'size'?");
    expect([JSON.stringify(settings), inspect(settings), structuredClone(settings)]).toEqual([
      '{"size":2}',
      '{ size: 2 }',
      { size: 2 },
    ]);
    expect(settingsIn(unpinned)['sise']).toBeUndefined();
  });

  it('runs no code in released/', () => {
    const imports = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' })
      .filter((file) => /(?<!\.test)\.ts$/.test(file))
      .flatMap(
        (file) => readFileSync(join(import.meta.dirname, file), 'utf8').match(/released\/[\w/-]+\.ts/g) ?? [],
      );
    expect(imports).toEqual(['released/adapter/read-unpinned.ts']);
    // The first thing that this entry point calls.
    using readUnpinned = vi.spyOn(SwitchWatch, 'of');
    for (const fields of [{}, withRole({}), { actions: { act: nothing } }])
      expect(pinned({ ...fields, raft: true })).not.toHaveProperty('watchOwnSwitches');
    expect(readUnpinned).not.toHaveBeenCalled();
    unpinned({});
    expect(readUnpinned).toHaveBeenCalledOnce();
  });
});

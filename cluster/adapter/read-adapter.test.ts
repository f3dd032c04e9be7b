import { inspect } from 'node:util';
import { describe, expect, it, vi } from 'vitest';
import type { Node } from '../../harness/core/environment.ts';
import type { System } from '../../harness/core/system.ts';
import { version } from '../../harness/core/version.ts';
import type { Store, StoreNode } from './adapter.ts';
import { fieldShapes } from './field-shapes.ts';
import { layOut } from './roles/layout.ts';
import { storeSystem } from './store-system.ts';

const nothing = (): void => {};
const plain = { name: 'kv', start: () => ['true'], read: nothing, write: nothing };
const load = (fields: object) => storeSystem({ ...plain, ...fields });
const withRole = (db: object) => ({ roles: { db, app: {} }, clients: 'app' });
const fault = { about: 'flushes', start: nothing, stop: nothing };

describe('the field faultline', () => {
  it.each([undefined, '0.1', '0.1.3', version()])('is accepted as %s, and changes nothing', (faultline) => {
    expect(Object.keys(load({ faultline }))).toEqual(Object.keys(load({})));
  });

  it('refuses an adapter that needs a newer version, before its unknown fields', () => {
    expect(() => load({ faultline: '99.0', hologram: true })).toThrow('upgrade Faultline');
  });

  it.each([0.1, '^0.10', 'latest', { runs: 0 }])('is refused as %o', (faultline) => {
    expect(() => load({ faultline })).toThrow('for the version of Faultline; write a string such as');
  });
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
    expect(load({ ...fields, maxValueBytes: 500 })).toMatchObject({
      deletesRegisters: true,
      maxValueBytes: 500,
      objects: { register: ['read', 'write', 'delete'] },
    });
  });

  it('are not implied by a call in objects', () => {
    const objects = { register: { ...register, delete: nothing }, kv: { delete: nothing } };
    expect(load({ objects }).deletesRegisters).toBeUndefined();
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
    expect(() => load(fields)).toThrow(message);
  });
});

describe('an adapter', () => {
  class Helpers {
    request(): void {}
  }
  class Hooks {
    prepare(): void {}
  }

  it('is refused for any field of the wrong shape', () => {
    for (const field of Object.keys(fieldShapes))
      expect(() => load({ [field]: -1 })).toThrow(`has an invalid ${field}; expected`);
  });

  it.each<[object, string]>([
    [{ neverLoged: ['a'] }, "unknown field 'neverLoged'; did you mean 'neverLogged'?"],
    [{ isLeader: nothing }, "did you mean 'leads'?"],
    [{ pool: [] }, 'write own: { pool } and use this.own.pool'],
    [{ 'my-pool': [] }, "write own: { 'my-pool': … } and use this.own['my-pool']"],
    [
      { pool: [], request: nothing },
      "fields 'pool', 'request'; for your own helpers and state, write own: { pool, request }",
    ],
    [{ pool: [], dockerImage: 'kv' }, "did you mean 'image' for 'dockerImage'?"],
    [{ count: 0, call: nothing }, "fields 'count', 'call'; for your own helpers"],
    [{ Dockerfile: 'kv' }, "did you mean 'dockerfile'?"],
    [{ reads: 0 }, "unknown field 'reads'; for your own helpers"],
    [{ state: new Map() }, 'If it is your own helper or state, write own: { state } and use this.own.state'],
    [{ roles: new Map() }, 'write own: { roles }'],
    [{ roles: { n1: 'leader' } }, 'write own: { roles }'],
    [{ clients: [] }, 'write own: { clients }'],
    [{ name: undefined, pool: [] }, 'must have a name'],
    [withRole({ standIn: 'yes' }), 'role db with an invalid standIn'],
    [withRole({ cuont: 2 }), "role db with the unknown field 'cuont'; did you mean 'count'?"],
    [withRole({ restart: true }), 'role db with an invalid restart'],
    [withRole({ faultline: version() }), 'move it to the top'],
    [withRole(new Hooks()), "inherited member 'prepare'"],
    [{ actions: { act: nothing }, always: new Helpers() }, "always with the inherited member 'request'"],
    [{ faults: { flush: { ...fault, tookEfect: nothing } } }, "did you mean 'tookEffect'?"],
    [withRole({ faults: { flush: { ...fault, pid: 0 } } }), "a fault flush with the unknown field 'pid'"],
    [{ roles: { db: {}, app: {} } }, 'must say which of its roles'],
    [{ compose: 'compose.yaml' }, 'has both compose and start'],
    [{ clients: 'app' }, 'needs roles or compose'],
    [{ always: { holds: nothing } }, 'has no actions'],
  ])('is refused with %o', (fields, message) => {
    expect(() => load(fields)).toThrow(message);
  });

  it('may be an instance of a class whose methods are fields', () => {
    expect(storeSystem(Object.assign(new Hooks(), plain)).name).toBe('kv');
    expect(() => storeSystem(Object.assign(new Helpers(), plain))).toThrow(
      "unknown field 'request'; for your own helpers and state, write own = { request } and use this.own.request",
    );
  });

  it('is refused for the members that it inherits', () => {
    expect(() => storeSystem(Object.create({ ...plain, imgae: 'kv' }))).toThrow("did you mean 'image'?");
  });

  it('may have anything under own, which is not read', () => {
    const adapter: Store = {
      ...plain,
      ...withRole({ own: 1, faults: { flush: { ...fault, own: 2 } } }),
      get own(): never {
        throw new Error('own was read');
      },
    };
    expect(storeSystem(Object.freeze(adapter)).definitionWarnings).toEqual([]);
  });

  it('cannot read a setting that it does not declare', () => {
    const node = { name: 'n1', endpoint: () => ({}) } as unknown as Node;
    const logFiles = vi.fn<(view: StoreNode) => string[]>(() => []);
    const system = load({ settings: { size: [1, 2] }, logFiles });
    system.settings?.choose({ size: 2 });
    system.logs?.files?.(node);
    const settings = logFiles.mock.lastCall?.[0].settings ?? {};
    expect(() => settings['sise']).toThrow("unknown setting 'sise'; did you mean 'size'?");
    expect(() => settings['batch']).toThrow("as in settings: { 'batch': [10, 1000] }");
    expect('batch' in settings).toBe(false);
    expect([JSON.stringify(settings), inspect(settings), structuredClone(settings)]).toEqual([
      '{"size":2}',
      '{ size: 2 }',
      { size: 2 },
    ]);
  });
});

describe('the field restart', () => {
  const restartsAfter = (fields: object) => {
    const system = load(fields);
    return [0, 1].map((code) => system.restartsAfter?.({ node: 'n1', code, signal: null, lastWords: '' }));
  };

  it('is the policy of a plain adapter, whose outageErrors need no actions', () => {
    expect(restartsAfter({})).toEqual([false, false]);
    expect(restartsAfter({ restart: 'on-failure' })).toEqual([false, true]);
    expect(restartsAfter({ restart: 'always' })).toEqual([true, true]);
    expect((load({ outageErrors: ['no quorum'] }) as System).listsOutage('exit: no quorum')).toBe(true);
  });

  it('is the default of the roles', () => {
    const layouts = layOut({ ...plain, ...withRole({ restart: 'no' }), restart: 'always' }, undefined);
    expect(layouts.map(({ restart }) => restart)).toEqual(['no', 'always']);
  });

  it.each([{ restart: true }, withRole({ restart: 'often' })])('is refused in %j', (fields) => {
    expect(() => load(fields)).toThrow('an invalid restart; expected one of no, always');
  });
});

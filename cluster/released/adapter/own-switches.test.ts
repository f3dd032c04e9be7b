import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { Node } from '../../../harness/core/environment.ts';
import type { Store } from '../../adapter/adapter.ts';
import { readAdapter } from '../../adapter/read-adapter.ts';
import { buildSystem, storeSystem } from '../../adapter/store-system.ts';

type Code = (self: Store, exported: Store) => unknown;

const plain = { name: 'kv', start: () => ['true'], read() {}, write() {} };
const config = { raft: { electionMs: 300 } };

function adapterWith(code: Code, fields: object = {}): Store {
  const exported: Store = {
    ...plain,
    ...fields,
    raft: true,
    strictCas: true,
    logFiles() {
      code(this, exported);
      return [];
    },
  };
  return exported;
}

async function ownSwitchesOf(adapter: Store): Promise<readonly string[]> {
  const system = storeSystem(adapter);
  const names: string[] = [];
  using _ = system.watchOwnSwitches?.(({ name }) => void names.push(name));
  system.logs?.files?.({ name: 'db', endpoint: () => ({}) } as unknown as Node);
  await setImmediate();
  return names;
}

it.each<[string, Code, readonly string[]]>([
  ['this', (self) => self.raft, ['raft']],
  ['the exported variable', (_, exported) => exported.strictCas, ['strictCas']],
  ['a read beside a spread', (self) => [{ ...self }, self.raft], ['raft']],
  ["another object's member", () => config.raft.electionMs, []],
  ['a spread', (self, exported) => ({ ...self, ...exported }), []],
  ['JSON.stringify', (self, exported) => JSON.stringify([self, exported]), []],
  ['the planning of another run', (_, exported) => storeSystem(exported), []],
])('observes %s', async (_, code, names) => {
  const roles = { roles: { db: {} }, clients: 'db' };
  for (const fields of [{}, roles, { status: 'own' }, { ...roles, status: 'own' }])
    expect(await ownSwitchesOf(adapterWith(code, fields))).toEqual(names);
});

it('observes a frozen adapter through this', async () => {
  expect(await ownSwitchesOf(Object.freeze(adapterWith((self) => self.raft)))).toEqual(['raft']);
  expect(await ownSwitchesOf(Object.freeze(adapterWith((self) => ({ ...self }))))).toEqual([]);
});

it('observes the getters of a class with private members', async () => {
  class Kv {
    readonly #isOn = true;
    get raft(): boolean {
      return this.#isOn;
    }
    get ports(): string[] {
      return Reflect.get(this, 'raft') ? ['raft'] : [];
    }
  }
  expect(await ownSwitchesOf(Object.assign(new Kv(), plain))).toEqual(['raft']);
});

it('remembers a read for later runs', async () => {
  let cached: unknown;
  const adapter = adapterWith((self) => (cached ??= self.raft));
  expect([await ownSwitchesOf(adapter), await ownSwitchesOf(adapter)]).toEqual([['raft'], ['raft']]);
});

it('leaves the adapter usable, and ignores reads between runs', async () => {
  const adapter = adapterWith((self) => ({ ...self }));
  const before = [JSON.stringify(adapter), Object.keys(adapter)];
  await ownSwitchesOf(adapter);
  expect([JSON.stringify(adapter), Object.keys(adapter)]).toEqual(before);
  expect([Object.assign(Object.create(adapter), { raft: false }).raft, adapter.raft]).toEqual([false, true]);
  expect([await ownSwitchesOf(adapter), await ownSwitchesOf({ ...adapter })]).toEqual([[], []]);
  expect(Object.assign(adapter, { raft: false }).raft).toBe(false);
});

const imported = { raft: true, start: (): string[] => [String(imported.raft)] };

function madeByFactory(raft: boolean): object {
  const original = { raft, objects: { set: { add: (): boolean => original.raft, read() {} } } };
  return original;
}

const noOptions: { raft?: boolean } = {};
const options = { raft: true };
const withOptions = (adapter: object): object => ({ ...adapter, start: () => [String(options.raft)] });

it.each<[string, object, readonly string[]]>([
  ['the original', imported, ['raft']],
  ["a factory's original", madeByFactory(true), ['raft']],
  ['an original whose switch is off', madeByFactory(false), []],
  ['an option with a default', { start: () => [String(noOptions.raft ?? true)] }, ['raft']],
  ['its options', withOptions(options), ['raft']],
  ["another object's settings", { start: () => [JSON.stringify(config.raft)] }, []],
  ['a parameter that hides a variable', { start: (options: { raft: string }) => [options.raft] }, []],
  ['a parameter', { start: (node: { raft: string }) => [node.raft] }, []],
])('needs no source for a copy whose function reads %s', async (_, base, names) => {
  expect(await ownSwitchesOf({ ...plain, ...base, raft: true })).toEqual(names);
});

class Imported {
  readonly raft: boolean = true;
  readonly flags = [String(this.raft)];
}

it.each<[string, (adapter: object) => object, readonly string[]]>([
  ['const flags = kv.raft ? [1] : [];', Object, ['raft']],
  ['const flags = () => kv.raft;', Object.freeze, ['raft']],
  ['  start() { return [this.raft]; }', Object.seal, ['raft']],
  ['console.log(base.raft); module.exports = { ...base, name };', Object, []],
  ['const ms = () => config.raft.electionMs; module.exports = { ...base, name };', Object, []],
  ['const flags = () => base.raft; const kv = { ...ports, f() {}, ...base };', Object, []],
  ['const ms = () => config.raft; const kv = { files: () => ({ ...config }) };', Object, []],
  ['const kv = { ...imported };', (adapter) => ({ ...adapter, ...imported }), ['raft']],
  ['const kv = { ...base, raft: base.raft ?? true };', Object, []],
  ['const raft = base.raft ?? true; const kv = { ...base, raft };', Object, []],
  ['const kv = Object.assign({}, base, { raft: base.raft ?? true });', Object, []],
  ['const kv = Object.assign({}, options, { start });', withOptions, ['raft']],
  ['const kv = { raft: options.raft, start };', withOptions, ['raft']],
  ['const kv = { raft: true, start };', withOptions, []],
  ['const kv = new Imported();', (adapter) => Object.assign(new Imported(), adapter), ['raft']],
  ['const flags = () => kv.raft;', Object, []],
  ['const ms = config.raft.electionMs;', Object, []],
  ['const ms = config.raft.electionMs;', Object.freeze, []],
])('takes from the text only the reads that cannot be observed: %s', (line, lock, expected) => {
  const reading = readAdapter(lock({ ...plain, raft: true }), 'kv', `${line}\nexport default kv;`);
  const names: string[] = [];
  using _ = buildSystem(reading, { subject: 'kv' }).watchOwnSwitches?.(({ name }) => void names.push(name));
  expect(names).toEqual(expected);
});

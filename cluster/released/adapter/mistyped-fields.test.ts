import { expect, it } from 'vitest';
import { readAdapter } from '../../adapter/read-adapter.ts';
import { storeSystem } from '../../adapter/store-system.ts';

const nothing = (): void => {};
const plain = { name: 'own', start: () => ['true'], read: nothing, write: nothing };
const actions = { act: nothing };
const systemOf = (fields: object) => storeSystem({ ...plain, ...fields });
const withRole = (db: object, top: object = {}) => ({ ...top, roles: { db, app: {} }, clients: 'app' });

it.each<[string, unknown, object?]>([
  ['neverLogged', /fatal/],
  ['neverLogged', 'fatal'],
  ['neverLogged', [/fatal/, undefined]],
  ['neverLogged', [['fatal']]],
  ['neverLogged', new Set(['fatal'])],
  ['neverLogged', { fatal: /fatal/ }],
  ['neverLogged', new Map([['fatal', /fatal/]])],
  ['neverLogged', [{ pattern: /fatal/, reason: 'a crash' }]],
  ['neverLogged', (line: string) => line.includes('fatal')],
  ['logFiles', ['server.log'], { neverLogged: ['fatal'] }],
  ['definite', 503],
  ['definite', /READONLY/],
  ['outageErrors', 'no leader', { actions }],
  ['always', [nothing], { actions }],
  ['eventually', { ships: nothing, timeoutMs: 5 }, { actions }],
  ['actions', [nothing], { always: { holds: nothing } }],
  ['objects', { set: { add: nothing, read: 'SMEMBERS' } }],
  ['usualFaults', 'kill:all'],
  ['dataFiles', '*.wal'],
  ['egress', 'false'],
  ['egress', 0],
  ['egress', ['example.test']],
  ['syncsLater', 1],
  ['canDowngrade', 'no'],
  ['alwaysReconnect', 'true'],
])('refuses %s: %o, with and without roles', (field, value, others = {}) => {
  const fields = { ...others, [field]: value };
  expect(() => systemOf(fields)).toThrow(`has an invalid ${field}; expected`);
  expect(() => systemOf(withRole({}, fields))).toThrow(`has an invalid ${field}; expected`);
});

it.each<[string, unknown]>([
  ['neverLogged', /fatal/],
  ['logFiles', 'server.log'],
  ['dataFiles', '*.wal'],
  ['standIn', 'true'],
  ['syncsLater', 'yes'],
  ['restart', false],
])('refuses %s: %o in a role', (field, value) => {
  expect(() => systemOf(withRole({ [field]: value }, { neverLogged: ['fatal'] }))).toThrow(
    `has a role db with an invalid ${field}; expected`,
  );
});

it.each<[string, unknown, object?]>([
  ['egress', { packets: 0 }],
  ['egress', nothing],
  ['syncsLater', 0],
  ['eventually', nothing, { actions }],
  ['eventually', { timeoutMs: 5, wait: nothing }],
  ['actions', ['created', 'deleted']],
  ['outageErrors', /ECONNRESET/],
  ['outageErrors', 0, { actions }],
  ['definite', nothing],
  [
    'definite',
    new Set(['READONLY']),
    {
      isDefinite(this: { definite: Set<string> }) {
        return this.definite.has('');
      },
    },
  ],
  ['logFiles', ['server.log']],
  ['objects', { cache: new Map() }],
  ['status', 'starting'],
])("takes %s: %o for the adapter's own", (field, value, others = {}) => {
  expect(systemOf({ ...others, [field]: value }).definitionWarnings).toContainEqual(
    expect.stringContaining(`'${field}' of another shape`),
  );
});

const kv = { definite: new Set(['BUSY']), egress: 0 };

it.each<[string, (error: Error & { definite?: boolean }) => unknown, boolean]>([
  ['definite', (error) => kv.definite.has(error.message), true],
  ['egress', () => (kv.egress += 1), true],
  ['definite', (error) => error.definite, false],
  ['definite', () => (kv.definite = new Set()), false],
  ['definite', () => 'kv.definite', false],
])("%s in %s is the adapter's own: %s", (field, helper, isOwn) => {
  const load = () => systemOf({ [field]: Reflect.get(kv, field), helper });
  if (isOwn) expect(load).not.toThrow();
  else expect(load).toThrow(`has an invalid ${field}`);
});

it.each([
  ['const isBusy = (code) => kv.definite.has(code); export default kv;', true],
  ['const { definite } = kv;\nexport default kv;', true],
  ['const isBusy = (code) => definite.has(code); export default { definite };', true],
  ['const codes = (own) => own.definite; export default { start() { return codes(this); } };', true],
  ['const codes = (node, { definite }) => definite; codes(node, kv); export default kv;', true],
  ['function codes(own) { return own.definite; } codes(kv); export default kv;', true],
  ['const isBusy = (error) => error.definite; register(kv); export default kv;', false],
  ['const definite = new Set(); export default { definite };', false],
  ['// See kv.definite.\nconst isBusy = (error) => error.definite; export default kv;', false],
])('the file %j reads its own definite: %s', (source, isOwn) => {
  const adapter = { ...plain, definite: new Set(['BUSY']) };
  const load = () => readAdapter(adapter, 'the adapter', source);
  if (isOwn) expect(load).not.toThrow();
  else expect(load).toThrow('has an invalid definite');
});

it.each<[string, unknown]>([
  ['neverlogged', ['fatal']],
  ['NeverLogged', /fatal/],
  ['strictCAS', true],
  ['Egress', false],
])('refuses %s, which differs from a check only in case', (field, value) => {
  expect(() => systemOf({ [field]: value })).toThrow(`has the unknown field '${field}'; write '`);
  expect(() => systemOf(withRole({}, { [field]: value }))).toThrow(`has the unknown field '${field}'`);
});

it.each<[object, readonly string[]]>([
  [{ neverlogged: ['a'], neverLogged: ['b'] }, []],
  [
    {
      neverlogged: ['a'],
      isQuiet(this: { neverlogged: string[] }) {
        return this.neverlogged.length === 0;
      },
    },
    [],
  ],
  [{ Raft: true }, ['Raft']],
  [{ Status: { leader: 1 } }, ['Status']],
  [{ Status: class extends Error {} }, ['Status']],
  [{ Dockerfile: './Dockerfile' }, ['Dockerfile']],
  [{ neverLoged: ['a'], 'status (': 1 }, ['neverLoged', 'status (']],
])('accepts %o, and lists %j as misspelled', (fields, listed) => {
  for (const adapter of [fields, withRole({}, fields)])
    expect(systemOf(adapter).misspelledFields?.map(({ name }) => name)).toEqual(listed);
});

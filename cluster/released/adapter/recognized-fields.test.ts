import { expect, it } from 'vitest';
import { actionsOf } from '../../../harness/plan/plan-actions.ts';
import type { Store } from '../../adapter/adapter.ts';
import { fieldShapes } from '../../adapter/field-shapes.ts';
import { roleAdapter } from '../../adapter/roles/role-adapter.ts';
import { storeSystem } from '../../adapter/store-system.ts';
import { withRecognizedFields } from './recognized-fields.ts';

const nothing = (): void => {};
const bare = { name: 'own', start: () => ['true'] };
const plain = { ...bare, read: nothing, write: nothing };
const systemOf = (adapter: object) => storeSystem(adapter as Store);

it.each(Object.entries(fieldShapes))(
  'ignores an own member named %s, with a warning',
  (field, { expected }) => {
    for (const member of [-1, null, new Map(), { counts: { bytes: 0 } }, [{}]]) {
      const system = systemOf({ ...plain, [field]: member });
      expect(system.definitionWarnings).toEqual([
        `the adapter own has a field '${field}' of another shape, which is ignored; expected ${expected}`,
      ]);
      expect(system.objects).toEqual({ register: ['read', 'write'] });
      expect(Object.keys(system).filter((key) => key !== 'adapterSteps')).toEqual(
        Object.keys(systemOf(plain)),
      );
    }
  },
);

it("leaves an ignored member to the adapter's functions", () => {
  const adapter = Object.freeze({
    settings: { port: 7 },
    start() {
      return this.settings.port;
    },
  });
  const recognized = withRecognizedFields(adapter as never);
  expect([recognized.settings, recognized.start?.({} as never)]).toEqual([undefined, 7]);
});

it('refuses the workload actions if a part of it was ignored', () => {
  const system = systemOf({ ...plain, actions: { act: nothing }, eventually: nothing });
  expect(system.adapterSteps?.runsByDefault).toBe(false);
  expect(() => actionsOf(system, {}, {})).toThrow('has an invalid eventually');
});

it.each<[object, string]>([
  [{ ...bare, actions: [nothing] }, 'has an invalid actions'],
  [{ ...bare, objects: { set: ['add'] } }, 'has an invalid objects'],
  [{ ...bare, client: 'client.py' }, 'has an invalid client'],
  [{ ...plain, actions: { act: nothing }, always: { p: { command: ['true'] } } }, 'which of its failures'],
])('refuses an adapter that plainly needs a malformed field: %#', (adapter, message) => {
  expect(() => systemOf(adapter)).toThrow(message);
});

it('applies the rule to roles, and warns once', () => {
  const roles = { db: { restart: true, syncsLater: {} }, app: {} };
  const system = systemOf({ ...plain, egress: {}, roles, clients: 'app' });
  expect(system.egress).toBeUndefined();
  expect(system.restartsAfter?.({ node: 'db', code: 1, signal: null, lastWords: '' })).toBe(false);
  expect(system.definitionWarnings?.map((warning) => warning.split(' of another')[0])).toEqual([
    "the adapter own has a field 'egress'",
    "the role db has a field 'syncsLater'",
    "the role db has a field 'restart'",
  ]);
});

it("shows a role's functions both the role's fields and the ignored members", () => {
  function logFiles(this: { settings: { log: string }; dataFiles: string[] }) {
    return [this.settings.log, ...this.dataFiles];
  }
  const roles = { db: { dataFiles: ['a'] }, app: { dataFiles: ['b'], logFiles } };
  const adapter = withRecognizedFields({
    ...plain,
    settings: { log: 'own' },
    logFiles,
    roles,
    clients: 'app',
  } as never);
  expect(['db', 'app'].map((role) => roleAdapter(adapter, role, []).logFiles?.({} as never))).toEqual([
    ['own', 'a'],
    ['own', 'b'],
  ]);
});

it('calls no getter to find out whether a member is read', () => {
  const adapter = {
    ...plain,
    isLeader: false,
    get token(): string {
      throw new Error('TOKEN is not set');
    },
  };
  expect(systemOf(adapter).definitionWarnings).toEqual([expect.stringContaining("'isLeader'")]);
});

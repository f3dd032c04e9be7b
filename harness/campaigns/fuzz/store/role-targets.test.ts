import { expect, it } from 'vitest';
import { storeSystem } from '../../../../cluster/adapter/store-system.ts';
import { aimedAtStorage, roleTargets } from './role-targets.ts';

const roles = ['proxy', 'app', 'db'].map((name) => ({ name, nodes: [name] }));
const entriesOf = (fault: string) => [fault, ...roles.map(({ name }) => `${fault}:${name}`)];
const diskCalls = { proxy: 3, app: 0, db: 200 };

it('aims most power losses at the role that stores data, and still allows the others', () => {
  const { power = [], kill } = aimedAtStorage(
    { power: entriesOf('power'), kill: entriesOf('kill') },
    roles,
    diskCalls,
  );
  expect(power.filter((entry) => entry === 'power:db').length / power.length).toBeGreaterThan(0.75);
  expect([...new Set(power)]).toEqual(entriesOf('power'));
  expect(kill).toEqual(entriesOf('kill'));
});

it('leaves named targets as they are', () => {
  const named = { power: ['power:app', 'power:db'] };
  expect(aimedAtStorage(named, roles, diskCalls)).toEqual(named);
});

it('draws no stand-in as a target', () => {
  const start = () => ['server'];
  const adapter = {
    name: 'shop',
    clients: 'app',
    roles: { app: { start }, mail: { start, standIn: true } },
    read: () => null,
    write: () => {},
  };
  expect(roleTargets(storeSystem(adapter), ['power'])).toEqual({ power: ['power', 'power:app'] });
});

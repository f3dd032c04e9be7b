import { expect, it } from 'vitest';
import { Stream } from '../../core/random.ts';
import { type Arsenal, type Damage, drawStrike, nodesAway } from './strikes.ts';

const nodes = ['n1', 'n2', 'n3'];
const arsenal = { nodes, faults: ['partition', 'power'], unused: [], rebootShare: 0, hasLostUnsynced: false };

/** A hundred strikes at a message from n1 to n2. */
function strikes(changes: Partial<Arsenal>, before: Damage, isUnsynced: boolean) {
  const random = Stream.of(1).source();
  const step = { from: 'n1', to: 'n2', isUnsynced };
  return Array.from({ length: 100 }, () => drawStrike({ ...arsenal, ...changes }, before, step, random));
}

it.each<[string, Partial<Arsenal>, boolean, number]>([
  ['data is unsynced', {}, true, 100],
  ['all data is synced', {}, false, 0],
  ['the storm has done so before', { hasLostUnsynced: true }, true, 0],
  ['the user allows no power loss', { faults: ['partition', 'kill'] }, true, 0],
])("whether a strike cuts the sender's power if %s", (_, changes, isUnsynced, count) => {
  const calls = strikes(changes, {}, isUnsynced).flatMap((strike) => strike.calls);
  expect(calls.filter(({ f, value }) => f === 'power-off' && Object(value)[0] === 'n1')).toHaveLength(count);
});

it.each([
  ['n1', 'n2'],
  ['n2', 'n1'],
])('if %s has just returned, most strikes cut off %s', (returned, other) => {
  const away = strikes({}, { returned: [returned] }, false).flatMap((strike) => nodesAway(nodes, strike));
  expect(away.filter((node) => node === other).length).toBeGreaterThan(50);
});

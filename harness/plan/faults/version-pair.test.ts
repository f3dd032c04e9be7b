import { expect, it } from 'vitest';
import { storeSystem } from '../../../cluster/adapter/store-system.ts';
import { planTest } from '../plan-test.ts';
import { versionPairs } from './version-pair.ts';

const small = { name: 'small', start: () => ['small'], read: () => 0, write: () => 0 };
const system = storeSystem({ ...small, versions: ['1.4', '1.5', '2.0'] });
const planned = (nemesis: string) => planTest({ workload: 'register', system, nemesis: [nemesis] });

it('a run upgrades from the second-newest version to the newest, or between the given ones', () => {
  expect(planned('upgrade').summary.upgrade).toEqual({ from: '1.5', to: '2.0' });
  const { summary, faultTargets } = planned('upgrade:1.4..2.0');
  expect(summary.upgrade).toEqual({ from: '1.4', to: '2.0' });
  expect(faultTargets?.['upgrade']).toEqual([{ from: '1.4', to: '2.0' }]);
  expect(planned('kill').summary).not.toHaveProperty('upgrade');
});

it('a gate tries each version with each newer one', () => {
  expect(versionPairs(system).map(({ from, to }) => `${from}..${to}`)).toEqual([
    '1.4..1.5',
    '1.4..2.0',
    '1.5..2.0',
  ]);
});

it.each([
  ['upgrade:1.4..1.9', /^--nemesis: small has no version '1\.9'; /],
  ['upgrade:1.4', /^--nemesis: upgrade takes two versions, not '1\.4'; use upgrade:OLD\.\.NEW$/],
  ['upgrade:1.4..1.4', /has the same version twice$/],
  ['upgrade:1.4..1.5,upgrade:1.5..2.0', /^--nemesis: upgrade is given with several version pairs/],
  ['upgrade:pairs', /only works with faultline gate/],
])('%s is refused', (nemesis, message) => {
  expect(() => planned(nemesis)).toThrow(message);
});

it('a system with one version cannot be upgraded', () => {
  expect(() => planTest({ workload: 'register', nemesis: ['upgrade'] })).toThrow(
    /^--nemesis: upgrade needs two versions, but register has 0; list them in the adapter: /,
  );
});

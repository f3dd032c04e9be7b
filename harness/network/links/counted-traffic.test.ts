import { expect, test } from 'vitest';
import { probesOf } from '../firewall/firewall-rules.ts';
import { CountedTraffic, trafficName } from './counted-traffic.ts';

const link = { from: 'n2', to: 'n1' };
const name = trafficName(link);
const counted = (all: number, probes: number) => ({ [name]: all, [probesOf(name)]: probes });

test('probes do not count as use of a link, also if they are counted late', () => {
  const traffic = new CountedTraffic();
  traffic.take(counted(10, 10), 0);
  traffic.take(counted(20, 22), 1_000);
  traffic.take(counted(30, 30), 2_000);
  expect(traffic.isInUse(link, 2_000)).toBe(false);
  for (const second of [3, 4, 5]) traffic.take(counted(30 + second, 30), second * 1_000);
  expect(traffic.isInUse(link, 6_000)).toBe(true);
  expect(traffic.isInUse(link, 9_000)).toBe(false);
});

test('a link without counters counts as used', () => {
  const traffic = new CountedTraffic();
  traffic.take({ 'n2→n1': 5 }, 0);
  expect(traffic.isInUse(link, 0)).toBe(true);
});

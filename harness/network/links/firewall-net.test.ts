import { afterEach, expect, test, vi } from 'vitest';
import type { Link } from '../../core/environment.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { linkName } from '../../core/links.ts';
import { probesOf } from '../firewall/firewall-rules.ts';
import { trafficName } from './counted-traffic.ts';
import { FirewallNet } from './firewall-net.ts';
import type { NetNode } from './net-node.ts';

afterEach(() => void vi.useRealTimers());

const steps = ['set-rules', 'probe', 'counters'];
const isolated = new Map([
  ['n1', new Set(['n2', 'n3'])],
  ['n2', new Set(['n1'])],
  ['n3', new Set(['n1'])],
]);

/** Three nodes; the connection of n1 ends in the given step, as with a pod that is deleted. `isOff`: the environment knows why. */
function networkThatLosesN1(step: string, isOff: boolean): FirewallNet {
  let isLost = false;
  const work = (present: string, name: string) => {
    if (name !== 'n1') return;
    isLost ||= present === step;
    if (isLost) throw new EnvironmentError('n1: the connection was closed');
  };
  const nodes = ['n1', 'n2', 'n3'].map((name) => ({
    name,
    addresses: { v4: name.replace('n', '10.0.0.') },
    helper: {
      hello: { addresses: [], lacks: {} },
      ask: async ({ kind }: { kind: string }) => {
        work(kind, name);
        return {};
      },
    } as unknown as NetNode['helper'],
    get isOff() {
      return isOff && isLost && name === 'n1';
    },
  }));
  const probe = async (links: readonly Link[]) => {
    for (const { from } of links) work('probe', from);
    return new Map(links.map((link) => [linkName(link), { isExpected: true, seen: 'silence' }]));
  };
  return new FirewallNet({ nodes, probe });
}

test.each(steps)('a node that stops during "%s" does not fail a partition', async (step) => {
  const { verified, seen } = await networkThatLosesN1(step, true).cut(isolated);
  expect(verified).toBe(true);
  expect(seen['n1→n2']).toBe(step === 'counters' ? 'silence' : 'n1 is powered off');
});

test.each(steps)('a node whose connection ends without a reason during "%s" fails it', async (step) => {
  await expect(networkThatLosesN1(step, false).cut(isolated)).rejects.toThrow(
    'n1: the connection was closed',
  );
});

test('a link in use at the start of a partition is in use although the probes take long', async () => {
  vi.useFakeTimers();
  const traffic = trafficName({ from: 'n1', to: 'n2' });
  const nodes = ['n1', 'n2'].map((name) => ({
    name,
    addresses: { v4: name.replace('n', '10.0.0.') },
    helper: {
      hello: { addresses: [], lacks: {} },
      ask: async () => ({ [traffic]: 10, [probesOf(traffic)]: 2 }),
    } as unknown as NetNode['helper'],
  }));
  const probe = async (links: readonly Link[]) => {
    vi.advanceTimersByTime(3_000);
    return new Map(links.map((link) => [linkName(link), { isExpected: true, seen: 'silence' }]));
  };
  const net = new FirewallNet({ nodes, probe });
  const cut = () => net.cut(new Map([['n2', new Set(['n1'])]]));
  expect((await cut()).unused).toBeUndefined();
  expect((await cut()).unused).toBeUndefined();
  vi.advanceTimersByTime(200);
  expect((await cut()).unused).toBe('n1 and n2 were not using the links between them');
});

import { expect, it } from 'vitest';
import type { LoadResult } from '../load.ts';
import type { ExperimentResult } from '../scorecard.ts';
import { scaling } from './scaling.ts';

const load = (label: string, clients: number, perSecond: number, atLeader?: boolean): LoadResult => ({
  label,
  clients,
  group: 0,
  perSecond,
  ...(atLeader === undefined ? {} : { atLeader }),
});
const growing = [load('1 client', 1, 100), load('256 clients', 256, 1_000)];
const atLeader = load('reads at one node', 64, 1_000, true);

it.each([
  ['held', 'all nodes answer more reads', [...growing, atLeader, load('reads at all nodes', 64, 2_000)]],
  ['held', 'shards share the work', [...growing, load('256 clients, 4 Raft groups', 256, 2_000)]],
  [
    'not-shown',
    'all nodes answer as many reads',
    [...growing, atLeader, load('reads at all nodes', 64, 1_050)],
  ],
  ['not-shown', 'only clients were added', growing],
  ['broken', 'clients do not raise the rate', [load('1 client', 1, 100), load('256 clients', 256, 90)]],
])('is %s if %s', (standing, _, loads) => {
  const result: ExperimentResult = {
    name: 'scaling-clients',
    conclusion: 'valid',
    sentence: '',
    reason: '',
    rounds: [],
    loads,
  };
  expect(scaling.assess([result]).standing).toBe(standing);
});

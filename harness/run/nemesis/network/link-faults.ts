// Faults that degrade links without cutting them. The amounts are those of Jepsen.

import type { LinkRule } from '../../../core/environment.ts';
import type { FaultType } from '../fault-context.ts';
import { anySystem, firewallRules } from '../fault-traits.ts';
import type { FaultDescription } from '../nemesis.ts';
import { linkFault } from './link-fault.ts';

const share = 0.2;
/** Longer than most election timeouts. */
const isolatingDelayMs = 1_000;
/** 1 Mbit, 256 kbit and 64 kbit a second: the last is barely enough for heartbeats and elections. */
const limits = [125_000, 32_000, 8_000].map((bytesPerSecond) => ({ kind: 'limit', bytesPerSecond }) as const);

/** If a fault has several rules, each injection draws one. */
const kinds: readonly (readonly [name: string, colour: string, about: string, ...rules: LinkRule[]])[] = [
  ['loss', '#D1E8A0', 'loses 20 % of the packets between nodes', { kind: 'loss', share }],
  ['slow', '#B7D97A', 'lets links between nodes carry 1 Mbit a second, or 256 or 64 kbit', ...limits],
  [
    'delay',
    '#E4E69A',
    'delays what nodes say to each other by 50 ms, give or take 10 ms',
    { kind: 'delay', delayMs: 50, jitterMs: 10 },
  ],
  [
    'long-delay',
    '#CFC96A',
    'delays what nodes say to each other by 1.5 s, which is longer than most elections take',
    { kind: 'delay', delayMs: 1_500, jitterMs: 300 },
  ],
  ['reset', '#D9B36C', 'resets the connections between nodes, new ones as well', { kind: 'reset' }],
  ['duplicate', '#C4E8C0', 'delivers 20 % of the packets between nodes twice', { kind: 'duplicate', share }],
  [
    'reorder',
    '#D8DDB0',
    'lets 20 % of the packets between nodes overtake the others, which come 50 ms late',
    { kind: 'reorder', share, delayMs: 50 },
  ],
];

export const linkFaults: readonly FaultType[] = kinds.map(([name, colour, about, ...rules]) => {
  const band = { name, from: [`start-${name}`], to: [`stop-${name}`], colour };
  const description: FaultDescription = {
    name,
    about,
    needs: rules.slice(0, 1).map(({ kind }) => kind),
    whyUnsupported: anySystem,
    minNodes: 2,
    targets: 'nodes',
    effect: rules.some((rule) => 'delayMs' in rule && rule.delayMs >= isolatingDelayMs)
      ? 'isolates'
      : 'other',
    storeOwes: 'recovery',
    onRunningCluster: {
      changes: rules.some(({ kind }) => kind === 'loss' || kind === 'reset')
        ? firewallRules
        : 'packet queues (tc)',
    },
    band,
  };
  return { description, make: (context) => linkFault(description, context, rules) };
});

// Faults that degrade links without cutting them. The amounts match Jepsen's.

import type { LinkRule } from '../../core/environment.ts';
import { anySystem, firewallRules } from '../../facts/fault-traits.ts';
import type { FaultType } from '../fault-context.ts';
import type { FaultDescription } from '../nemesis.ts';
import { linkFault } from './link-fault.ts';

const fraction = 0.2;
/** Longer than most election timeouts. */
const isolatingDelayMs = 1_000;
/** 1 Mbit/s, 256 kbit/s and 64 kbit/s: the last is barely enough for heartbeats and elections. */
const limits = [125_000, 32_000, 8_000].map((bytesPerSecond) => ({ kind: 'limit', bytesPerSecond }) as const);

/** If a fault has several rules, each injection draws one. */
const kinds: readonly (readonly [name: string, colour: string, about: string, ...rules: LinkRule[]])[] = [
  ['loss', '#D1E8A0', 'drops 20% of the packets between nodes', { kind: 'loss', share: fraction }],
  ['slow', '#B7D97A', 'limits links between nodes to 1 Mbit/s, 256 kbit/s or 64 kbit/s', ...limits],
  [
    'delay',
    '#E4E69A',
    'delays traffic between nodes by 50 ± 10 ms',
    { kind: 'delay', delayMs: 50, jitterMs: 10 },
  ],
  [
    'long-delay',
    '#CFC96A',
    'delays traffic between nodes by 1.5 s, longer than most election timeouts',
    { kind: 'delay', delayMs: 1_500, jitterMs: 300 },
  ],
  ['reset', '#D9B36C', 'resets existing and new connections between nodes', { kind: 'reset' }],
  [
    'duplicate',
    '#C4E8C0',
    'duplicates 20% of the packets between nodes',
    { kind: 'duplicate', share: fraction },
  ],
  [
    'reorder',
    '#D8DDB0',
    'reorders packets between nodes: 20% overtake the rest, which are delayed by 50 ms',
    { kind: 'reorder', share: fraction, delayMs: 50 },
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
    targets: 'links',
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

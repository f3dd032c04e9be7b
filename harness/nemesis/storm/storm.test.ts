import { expect, it } from 'vitest';
import { Stream } from '../../core/random.ts';
import { invocations, quick } from '../../generator/simulate.ts';
import { none } from '../../generator/sources.ts';
import { awaitWriteCall } from '../await-write.ts';
import type { FaultContext } from '../fault-context.ts';
import { storm } from './storm.ts';

it.each([
  ['past the recovery timeout for a write that a majority owes', true, false, 35_000],
  ['five elections if its stall is a known violation', true, true, 1_000],
  ['five elections if it owes none', false, false, 1_000],
])('a storm waits %s', (_, availableWithMajority, isMajorityStallKnown, waitMs) => {
  const { takeover } = storm.make({
    system: { availableWithMajority },
    environment: { nodes: ['n1', 'n2', 'n3'].map((name) => ({ name })) },
    pace: { intervalMs: 200 },
    settings: {
      allNodes: ['n1', 'n2', 'n3'],
      untargetedFaults: ['partition'],
      recoveryTimeoutMs: 30_000,
      isMajorityStallKnown,
    },
    simulator: {},
    stream: Stream.of(1),
  } as unknown as FaultContext);
  const calls = invocations(quick(takeover?.schedule(3_000) ?? none));
  expect(calls.findLast(({ f }) => f === awaitWriteCall)?.value).toBe(waitMs);
});

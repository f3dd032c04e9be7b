import { expect, it } from 'vitest';
import { addedField } from '../../../checkers/history/added-calls.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import type { RunningTest } from '../state/running-test.ts';
import { observeFailoverMessages } from './observe-usage.ts';

/** The nodes send ten messages before each event. */
async function factsAfter(calls: readonly Partial<Op>[]) {
  let count = 0;
  const test = { environment: { messageCounts: () => [{ count }] } } as unknown as RunningTest;
  const observer = observeFailoverMessages(test);
  for (const { ext, ...call } of calls) {
    for (const event of [{ type: 'invoke', ext }, { type: 'info' }]) {
      count += 10;
      observer.observe?.({ process: 'nemesis', ...call, ...event } as Op);
    }
  }
  return (await observer.finish?.())?.facts;
}

const phases = ['warm-up', 'main'].map((value) => ({ f: 'phase', value }));
const partition = [{ f: 'start-partition' }, { f: 'stop-partition' }];

it('counts the messages from the start of the main phase to the heal of the first failover', async () => {
  const failover = partition.map((call) => ({ ...call, ext: { [addedField]: 'failover' } }));
  expect(await factsAfter([...phases, ...failover, ...partition])).toEqual({ failoverMessages: 50 });
  expect(await factsAfter([...phases, ...partition])).toEqual({});
});

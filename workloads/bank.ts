// Transfers between accounts while others read all balances. The total never changes, and no balance is negative.

import { untilOk } from '../harness/generator/feedback.ts';
import { pipe } from '../harness/generator/generator.ts';
import { concat } from '../harness/generator/order.ts';
import { mix } from '../harness/generator/parallel.ts';
import { fromFunction, repeat } from '../harness/generator/sources.ts';
import { answerOfEachClient } from './final-answers.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

const accounts = 8;
const total = 100;
const largestTransfer = 5;

/** The balances at the start: the first account has everything. */
const balances = Object.fromEntries(
  Array.from({ length: accounts }, (_, i) => [`${i}`, i === 0 ? total : 0]),
);

export function bankWorkload({ stream }: WorkloadSize): WorkloadParts {
  const transfers = fromFunction((n) => {
    const from = stream.integer(3 * n, accounts);
    const to = (from + 1 + stream.integer(3 * n + 1, accounts - 1)) % accounts;
    const amount = 1 + stream.integer(3 * n + 2, largestTransfer);
    return { f: 'transfer', value: { from: `${from}`, to: `${to}`, amount } };
  });
  const read = repeat({ f: 'read' });
  return {
    calls: ['open', 'transfer', 'read'],
    // `open` has no effect on accounts that exist, so it may be repeated.
    generator: concat(
      pipe(repeat({ f: 'open', value: balances }), untilOk),
      mix(stream.fork('mix'), transfers, read),
    ),
    finalGenerator: answerOfEachClient({ f: 'read' }),
    checker: { checker: 'bank' },
    required: ['transfer', 'read'],
    progressCalls: ['transfer'],
  };
}

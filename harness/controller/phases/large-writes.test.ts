import { expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import type { SizeSearch } from '../../facts/large-values/size-search.ts';
import type { Context } from '../../generator/generator.ts';
import { none } from '../../generator/sources.ts';
import { withLargeWrites } from './large-writes.ts';

const context: Context = {
  time: 0,
  threads: [0, 1],
  free: [0, 1],
  processOf: (thread) => thread,
  threadOf: (process) => process,
};
const stamp = { index: 0, time: 0 };
const nemesis = (f: string, value: string): readonly Op[] =>
  (['invoke', 'info'] as const).map((type) => ({ ...stamp, process: 'nemesis', type, f, value }));
const main = nemesis('phase', 'main');
const smallWrite: Op = { ...stamp, process: 1, type: 'ok', f: 'write', key: 'k1' };
const size = { bytes: 900, count: 4 };
const search: SizeSearch = { sizes: [size], size, isSettled: false, written: 0, failures: 0 };

/** How many large writes follow these events, while small ones succeed. Those beyond `outcomes` succeed too. */
function attemptsAfter(events: readonly Op[], outcomes: readonly Op['type'][]): number {
  let generator = events.reduce((each, event) => each.update(context, event), withLargeWrites(search)(none));
  for (let attempts = 0; ; attempts++) {
    const next = generator.update(context, smallWrite).next(context);
    if (next.kind !== 'op') return attempts;
    expect(next.op.thread).toBe(smallWrite.process);
    generator = next.rest.update(context, {
      ...smallWrite,
      ...next.op.call,
      type: outcomes[attempts] ?? 'ok',
    });
  }
}

it.each<[string, readonly Op[], readonly Op['type'][], number]>([
  ['writes all values in the main phase', main, [], 4],
  ['writes none in the warm-up', nemesis('phase', 'warm-up'), [], 0],
  ['writes none in the recovery', [...main, ...nemesis('phase', 'recovery')], [], 0],
  ['waits until a fault is in force', [...main, ...nemesis('kill', 'one').slice(0, 1)], [], 0],
  ['makes up for single refusals', main, ['fail', 'fail', 'ok', 'fail'], 7],
  ['counts a write that may have taken effect', main, ['info'], 4],
  ['ends once the store keeps refusing', main, ['fail', 'fail', 'fail'], 3],
])('%s', (_, events, outcomes, attempts) => {
  expect(attemptsAfter(events, outcomes)).toBe(attempts);
});

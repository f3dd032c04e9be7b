import { expect, it } from 'vitest';
import { ownFrames } from './evidence-lines.ts';

it.each([
  ['failure', 'store_abort serverPanic raft_assert_failed serverAssertWithInfo apply main', 'apply main'],
  ['failure', 'raft.(*Logger).Panicf raft.(*log).commitTo', 'raft.(*log).commitTo'],
  ['failure', 'abortTransaction assertLeader main', 'abortTransaction assertLeader main'],
  ['failure', 'a b c d fixed f g', 'a b c d fixed f'],
  ['failure', 'die', 'die'],
  ['disk', 'txn_abort main', 'txn_abort main'],
] as const)('a %s step with the stack "%s" shows "%s"', (kind, names, shown) => {
  const stack = names.split(' ').map((name) => ({ function: name, isOwn: true as const }));
  const { frames } = ownFrames({ kind, time: 0, text: '', code: { stack, returned: [], elsewhere: [] } });
  expect(frames.map((frame) => frame.function).join(' ')).toBe(shown);
});

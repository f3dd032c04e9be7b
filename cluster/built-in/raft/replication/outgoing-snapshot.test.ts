import { expect, it } from 'vitest';
import { OutgoingSnapshot } from './outgoing-snapshot.ts';

const snapshotOf = (data: string) => ({
  index: 5,
  term: 1,
  membership: { voters: ['a'], learners: [], addresses: {} },
  data,
});

it('a chunk does not split a surrogate pair', () => {
  const outgoing = new OutgoingSnapshot(snapshotOf('a😀b'));
  expect(outgoing.next(2, 1)).toEqual({ offset: 0, chunk: 'a😀', done: false });
  outgoing.continueFrom(3);
  expect(outgoing.next(2, 1)).toEqual({ offset: 3, chunk: 'b', done: true });
});

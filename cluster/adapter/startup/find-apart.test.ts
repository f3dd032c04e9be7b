import { expect, it } from 'vitest';
import { type RunTime, realTime } from '../../../harness/core/time/run-time.ts';
import type { Store, StoreNode } from '../adapter.ts';
import { findApart } from './find-apart.ts';

const small: Store = { name: 'small', start: () => ['store'], read: () => 0, write: () => 0 };
const nodes = ['n1', 'n2', 'n3'].map((name) => ({ name }) as StoreNode);
const { signal } = new AbortController();

/** Times out after the given number of polls. */
function impatient(polls: number): RunTime {
  const end = new AbortController();
  let left = polls;
  const sleep = async () => {
    if (--left === 0) end.abort();
  };
  return { ...realTime, timeout: () => end.signal, sleep };
}

it.each<[string, Partial<Store>, RegExp | undefined]>([
  ['a file that cannot say it', {}, undefined],
  ['one leader', { leads: ({ name }) => name === 'n2' }, undefined],
  [
    'a leader each',
    { leads: () => true },
    /^n1, n2, n3 are leaders at the same time: the nodes have not formed/,
  ],
  ['all members everywhere', { members: () => ['n3', 'n2', 'n1'] }, undefined],
  ['members that miss one', { members: ({ name }) => [name] }, /^n1 lists n1 as members: .*`advertise`/],
  ['nodes that do not answer', { members: () => Promise.reject(new Error('refused')) }, undefined],
])('%s', async (_, functions, sign) => {
  const found = await findApart({ ...small, ...functions }, nodes, impatient(3), signal);
  if (sign === undefined) expect(found).toBeUndefined();
  else expect(found).toMatch(sign);
});

it('waits for nodes that find each other a little later', async () => {
  let polls = 0;
  const members = () => (++polls > 6 ? ['n1', 'n2', 'n3'] : ['n1']);
  expect(await findApart({ ...small, members }, nodes, impatient(9), signal)).toBeUndefined();
});

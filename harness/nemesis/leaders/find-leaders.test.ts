import { describe, expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import type { Node } from '../../core/environment.ts';
import { realTime } from '../../core/time/run-time.ts';
import { refusingNodes } from '../../facts/refusals.ts';
import { findLeaders, type LeaderSources } from './find-leaders.ts';
import { WriteEvidence } from './write-evidence.ts';

const names = ['n1', 'n2', 'n3'];
const nodes = names.map((name) => ({ name }) as Node);

/** Each word is a write: `n1` was acknowledged, `n1!` refused, `n1x` aborted, `n1?` timed out, and `n1>n2` was passed on and acknowledged. */
function evidenceOf(writes: string): WriteEvidence {
  const evidence = new WriteEvidence();
  for (const [time, word] of writes.split(' ').entries()) {
    const [own = '', node = own] = word.replace(/[!?x]/, '').split('>');
    const op = { index: 0, time, process: 0, f: 'write', value: 1 };
    const code = /[!x]$/.test(word) ? 'store-error' : word.endsWith('?') ? 'timeout' : undefined;
    const ending: Pick<Op, 'type' | 'error'> =
      code === undefined
        ? { type: 'ok' }
        : { type: 'info', error: { code, ...(word.endsWith('x') && { message: 'conflict' }) } };
    evidence.observe({ ...op, type: 'invoke', node: own });
    evidence.observe({ ...op, ...ending, node });
  }
  return evidence;
}

it.each([
  ['one node acknowledges, and the others refuse', 'n1! n3 n2! n3', 'n3'],
  ['clients follow the leader', 'n1>n3 n2>n3', 'n3'],
  ['the old leader has gone silent', 'n1 n2! n3! n1? n2 n3!', 'n2'],
  ['the old leader is back in office', 'n1 n2! n3! n1! n2 n2! n1', 'n1'],
  ['followers forward writes', 'n1 n2 n3 n1 n1 n1', undefined],
  ['a forwarding node is cut off', 'n1 n2 n3 n3! n1 n2 n2', undefined],
  ['the others only time out', 'n1 n2? n3?', undefined],
  ['the leader aborts some writes', 'n2! n1 n1x n3! n1 n1x n1x', 'n1'],
  ['it then steps down', 'n2! n1 n1x n1!', undefined],
  ['it aborts all writes', `n2! n1${' n1x'.repeat(21)}`, undefined],
  ['nobody acknowledges', 'n1 n1! n2! n3!', undefined],
])('if %s, the writes "%s" show the leader %s', (_, writes, leader) => {
  expect(evidenceOf(writes).leaderAmong(names)).toBe(leader);
});

describe('the best evidence decides', () => {
  const status =
    (leader: string) =>
    async ({ name }: Node) => ({
      generation: 0,
      incarnation: 0,
      term: 4,
      role: name === leader ? 'leader' : 'follower',
    });
  const find = (system: LeaderSources['system'], writes = 'n1! n2', centers = ['n3'], asked = nodes) =>
    findLeaders(
      {
        system,
        timer: realTime,
        leaderEvidence: { writes: evidenceOf(writes) },
        environment: { nodes, likelyLeaders: async () => centers },
      },
      asked,
    );

  it('a claim, also that nobody leads', async () => {
    expect(await find({ leaders: async () => [] })).toEqual({ claims: [], basis: 'claim' });
    expect(await find({ leaderless: true })).toEqual({ claims: [], basis: 'claim' });
    expect(await find({ status: status('n1') })).toEqual({
      claims: [{ node: 'n1', term: 4 }],
      basis: 'claim',
    });
  });

  it('then the appends, also between two leaders', async () => {
    const sources = {
      system: {},
      timer: realTime,
      leaderEvidence: { writes: evidenceOf('n1! n2') },
      environment: { nodes },
    };
    for (const claims of [[{ node: 'n3', term: 7 }], []]) {
      const withAppends = {
        ...sources,
        leaderEvidence: { ...sources.leaderEvidence, appends: { leadersAmong: () => claims } },
      };
      expect(await findLeaders(withAppends, nodes)).toEqual({ claims, basis: 'appends' });
      const claimed = await findLeaders({ ...withAppends, system: { status: status('n1') } }, nodes);
      expect(claimed.basis).toBe('claim');
    }
  });

  it('then the writes, and then the traffic', async () => {
    expect(await find({ status: status('none') })).toEqual({
      claims: [{ node: 'n2', term: 0 }],
      basis: 'writes',
    });
    expect(await find({}, 'n1 n2')).toEqual({ claims: [{ node: 'n3', term: 0 }], basis: 'traffic' });
    expect(await find({}, 'n1 n2', [])).toEqual({ claims: [] });
  });

  it('but names no node that was not asked, such as a dead one', async () => {
    expect((await find({}, 'n1! n2', [], nodes.slice(0, 1))).claims).toEqual([]);
  });
});

it('does not take a lock that is held for the refusal of a follower', () => {
  const call = { index: 0, time: 0, process: 0, node: 'n1', f: 'acquire' };
  const refusing = (message: string) =>
    refusingNodes(
      { ...call, type: 'invoke' },
      { ...call, type: 'fail', error: { code: 'refused', message } },
    );
  expect([refusing('acquire returned false'), refusing('not the leader')]).toEqual([[], ['n1']]);
});

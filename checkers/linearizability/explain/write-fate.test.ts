import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { fault, phase, type ScriptedOp, scripted } from '../../history/scripted-history.fixture.ts';
import type { Json } from '../../json.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { check } from '../check.ts';

/** `n1 write 1`, `n2 read` of an absent key, `n1 cas [1,2]`, `n1 write 9 other` on another key, `restart` or `final`. */
function eventsOf(call: string): ScriptedOp[] {
  if (call === 'final') return [...phase('final')];
  if (call === 'restart') return fault('kill', 'applied', 'all', { nodes: { n1: { now: 'dead' } } });
  const [node = '', f = '', text, key = 'k'] = call.split(' ');
  const value = text === undefined ? {} : { value: JSON.parse(text) as Json };
  return [
    { type: 'invoke', process: 0, node, f, key, ...(f !== 'read' && value) },
    { type: 'ok', process: 0, node, f, key, ...value },
  ];
}

const everywhere = (call: string): string => ['n1', 'n2', 'n3'].map((node) => `${node} ${call}`).join('; ');

it.each([
  [
    'an early stale read hides no loss',
    `n1 write 1; n1 write 2; n2 read 1; ${everywhere('read 2')}; ${everywhere('read 1')}`,
    'lost-write',
  ],
  [
    'a later delete hides no lost delete',
    `n1 write 1; n1 delete; ${everywhere('read 1')}; n1 delete; ${everywhere('read')}`,
    'lost-write',
  ],
  [
    'a later delete hides no lost write',
    `n1 delete; n1 write 1; ${everywhere('read')}; n1 delete; ${everywhere('read')}`,
    'lost-write',
  ],
  [
    'a follower that still has the write hides no cas that missed it',
    'n1 write 1; n1 write 2; n1 cas [1,3]; n2 read 2; n2 read 3',
    'lost-write',
  ],
  [
    'two cas from one value keep their name',
    'n1 write 1; n1 cas [1,2]; n1 cas [1,3]; n1 read 3',
    'double-cas',
  ],
  [
    'a follower may lag after it has forwarded a cas',
    'n1 write 1; n1 write 2; n2 cas [2,3]; n2 read 1',
    'stale-read',
  ],
  [
    'a follower may be behind the write as well as the delete',
    'n1 write 1; n1 delete; n2 read; n2 read 1',
    'stale-read',
  ],
  [
    'restarted nodes may lag until the next write',
    `n2 write 1; n1 write 2; n1 write 9 other; restart; final; ${everywhere('read')}; n1 write 3; n1 read 9 other`,
    'stale-read',
  ],
  [
    'they may not lag after it',
    `n1 write 1; n1 write 9 other; n1 write 2; final; n1 write 3 next; ${everywhere('read')}; n1 read 9 other`,
    'lost-write',
  ],
  [
    'without a restart, a write through another node does not vouch for a dropped key',
    `n1 write 1; n3 write 2; n3 write 9 other; ${everywhere('read')}; n1 write 3; final; n1 read 9 other`,
    'lost-write',
  ],
  [
    'a store that has lagged may do so again after a restart',
    `n1 write 1; n2 read; ${everywhere('read 1')}; restart; ${everywhere('read')}; n1 write 2; n1 read 2`,
    'stale-read',
  ],
  [
    'so may one whose key is deleted later',
    `n1 write 1; n1 read 1; restart; ${everywhere('read')}; n1 write 9 other; n1 delete; n1 read`,
    'stale-read',
  ],
  [
    'its lag must end with the next write to any key',
    `n1 write 1; n2 read; ${everywhere('read 1')}; restart; n1 read; n1 write 9 other; ${everywhere('read')}`,
    'lost-write',
  ],
  [
    'that write may come before the first miss',
    `n1 write 1; n1 read 1; restart; n1 write 9 other; ${everywhere('read')}; n1 delete; n1 read`,
    'lost-write',
  ],
  [
    'a follower may hear of that write late',
    `n1 write 1; n2 read; ${everywhere('read 1')}; restart; ${everywhere('read')}; n1 write 9 other; n2 read; n1 write 2`,
    'stale-read',
  ],
  [
    'even if it forwarded the write',
    `n1 write 1; n2 read; ${everywhere('read 1')}; restart; ${everywhere('read')}; n3 write 2; n3 read; n3 read 2`,
    'stale-read',
  ],
  [
    'all nodes may lag again after another restart',
    `n1 write 1; n2 read; ${everywhere('read 1')}; restart; n1 write 9 other; restart; ${everywhere('read')}; n1 write 2`,
    'stale-read',
  ],
  [
    'a node that never serves the key cannot hide its loss',
    `n1 write 1; n2 read; ${everywhere('read 1')}; restart; n4 write 9 other; ${everywhere('read')}; n1 write 2`,
    'lost-write',
  ],
  [
    'a restart excuses no cas',
    `n1 write 1; n1 write 2; n2 read 1; ${everywhere('read 2')}; restart; n1 cas [1,3]`,
    'lost-write',
  ],
])('%s', async (_, calls, shape) => {
  const history = scripted(...calls.split('; ').flatMap(eventsOf));
  const { counterexamples = [] } = await check(history, casRegister(), budget({}));
  expect(counterexamples.map((each) => each.shape)).toEqual([shape]);
});

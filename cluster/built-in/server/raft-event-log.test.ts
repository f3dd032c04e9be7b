import { expect, it } from 'vitest';
import type { Effects, Input } from '../raft/messages.ts';
import { RaftEventLog } from './raft-event-log.ts';

type State = { -readonly [Name in keyof View]: View[Name] };
type View = ConstructorParameters<typeof RaftEventLog>[0];

const tick: Input = { kind: 'tick' };
const fromN3 = { kind: 'receive', from: 'n3' } as Input;

function linesOf(...steps: readonly (readonly [Partial<State>, Input, Effects['restore']?])[]): string[] {
  const raft: State = { role: 'follower', term: 1, leader: null, votedFor: null, lastIndex: 9 };
  const lines: string[] = [];
  const log = new RaftEventLog(raft, (line) => lines.push(line));
  for (const [change, input, restore] of steps) {
    Object.assign(raft, change);
    log.stepped(input, { restore });
  }
  return lines;
}

it('logs an election once, however often the pre-vote is repeated', () => {
  expect(
    linesOf(
      [{ role: 'pre-candidate' }, tick],
      [{}, tick],
      [{ role: 'candidate', term: 2, votedFor: 'n1' }, fromN3],
      [{ role: 'leader', leader: 'n1' }, fromN3],
      [{}, tick],
    ),
  ).toEqual([
    'election timeout in term 1: starting a pre-vote',
    'starting an election for term 2',
    'elected leader for term 2, last log index 9',
  ]);
});

it('logs why a leader stepped down', () => {
  const elected = [{ role: 'leader', leader: 'n1', votedFor: 'n1' }, tick] as const;
  expect(linesOf(elected, [{ role: 'follower', leader: null }, tick]).slice(1)).toEqual([
    'stepped down as leader of term 1: lost contact with a majority',
  ]);
  const deposed = { role: 'follower', term: 4, leader: null, votedFor: 'n3' } as const;
  expect(linesOf(elected, [deposed, fromN3], [{ leader: 'n3' }, fromN3]).slice(1)).toEqual([
    'stepped down as leader of term 1: saw term 4 from n3',
    'voting for n3 in term 4',
    'following n3 in term 4',
  ]);
});

it('logs snapshots', () => {
  const received = { index: 80 } as Effects['restore'];
  expect(linesOf([{}, { kind: 'compact', index: 7, data: '' }], [{}, fromN3, received])).toEqual([
    'took a snapshot at index 7',
    "installed the leader's snapshot at index 80",
  ]);
});

import { describe, expect, it } from 'vitest';
import { defaultLimits } from '../limits.ts';
import { Log } from '../log.ts';
import type { Entry, Message } from '../messages.ts';
import { ledByA } from '../paper/paper.fixture.ts';
import { paperRules } from '../rules.ts';
import { PureCluster } from '../testing/pure-cluster.fixture.ts';
import { type LeaderView, Progress } from './follower-progress.ts';
import { Replication } from './replication.ts';

const log = (length: number): Log =>
  new Log(Array.from({ length }, (_, position): Entry => ({ index: position + 1, term: 1, data: 'four' })));

describe('the rounds of a leader', () => {
  const abc = { voters: ['a', 'b', 'c'], learners: [], addresses: {} };

  it('stay confirmed when late answers arrive', () => {
    const replication = new Replication('a', 0, paperRules);
    replication.follow(abc, 1, 0);
    const answered = (round: number): Extract<Message, { kind: 'appended' }> => ({
      kind: 'appended',
      term: 1,
      round,
      match: 0,
    });
    for (const _ of [1, 2]) replication.startRound();
    replication.accept('b', answered(2), { log: log(0) }, 0);
    expect(replication.confirmedRound).toBe(2);
    replication.accept('b', answered(1), { log: log(0) }, 0);
    expect(replication.confirmedRound).toBe(2);
  });

  it('are never reused, not even in a later term', () => {
    const cluster = new PureCluster({ ids: ['a', 'b', 'c'] });
    const rounds: number[] = [];
    for (const leader of ['a', 'b', 'a']) {
      cluster.advance(1_000);
      cluster.elect(leader);
      const sent = cluster
        .timeOut(leader)
        .send.flatMap(({ message }) => ('round' in message ? [message.round] : []));
      if (leader === 'a') rounds.push(Math.min(...sent), Math.max(...sent));
      cluster.stabilize();
    }
    expect(rounds[2]).toBeGreaterThan(rounds[1] ?? Number.NaN);
  });
});

describe('unanswered messages to a follower', () => {
  const narrow: LeaderView = {
    log: log(10),
    snapshot: null,
    term: 1,
    commit: 0,
    round: 1,
    limits: { ...defaultLimits, lengthInFlight: 8 },
  };

  it('are limited by their length, but one append is always sent', () => {
    const progress = new Progress(4, paperRules);
    progress.acceptMatch(3, 1);
    expect(progress.nextMessage({ ...narrow, log: log(4) })).toMatchObject({ entries: [{ index: 4 }] });
    expect(progress.nextMessage({ ...narrow, log: log(5) })).toMatchObject({ entries: [{ index: 5 }] });
    expect(progress.hasMessageToSend(narrow)).toBe(false);
    expect(progress.nextMessage(narrow)).toMatchObject({ entries: [] });
    progress.acceptMatch(4, 1);
    expect(progress.hasMessageToSend(narrow)).toBe(true);
  });

  it('are limited by their number, and waiting entries are sent in one append', () => {
    const progress = new Progress(4, paperRules);
    progress.acceptMatch(3, 1);
    const view = (length: number): LeaderView => ({
      ...narrow,
      log: log(length),
      limits: { ...defaultLimits, appendsInFlight: 2 },
    });
    for (const length of [4, 5]) {
      expect(progress.nextMessage(view(length))).toMatchObject({ entries: [{ index: length }] });
    }
    expect(progress.hasMessageToSend(view(8))).toBe(false);
    progress.acceptMatch(4, 1);
    expect(progress.nextMessage(view(8))).toMatchObject({
      entries: [{ index: 6 }, { index: 7 }, { index: 8 }],
    });
  });

  it('include a limited number of read rounds; heartbeats continue', () => {
    const cluster = ledByA({ limits: { roundsInFlight: 3 } });
    cluster.cutOneWay('c', 'a');
    const read = (): number => {
      cluster.read('a');
      return cluster.stabilize().filter(({ to, message }) => to === 'c' && message.kind === 'append').length;
    };
    expect([1, 2, 3, 4, 5].map(read)).toEqual([1, 1, 1, 0, 0]);
    expect(cluster.timeOut('a').send.map(({ to }) => to)).toEqual(['b', 'c']);
    cluster.heal();
    cluster.stabilize();
    expect(read()).toBe(1);
  });
});

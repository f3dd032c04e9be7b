import { describe, expect, it } from 'vitest';
import { network } from '../cluster.fixture.ts';
import type { RequestedChange } from './requested-change.ts';

const all = ['n1', 'n2', 'n3', 'n4', 'n5'];
const configuration = { type: 'configuration' };

/** Five nodes with one log, of which n1 leads term 1. */
function fiveNodes(votersOnly = false, firstVotes = all.length) {
  const nodes = network();
  const log: { term: number }[] = [];
  const requestedChanges: RequestedChange[] = [];
  let [leader, term, leaderCommit] = ['n1', 0, 0];
  const append = (to: string) => {
    nodes.send(leader, to, { term, prevLogIndex: 0, prevLogTerm: 0, entries: [...log], leaderCommit });
    nodes.send(to, leader, { term, success: true });
  };
  const cluster = {
    /** The first of `asked` wins with the first `votes` of them. */
    elect(asked: string[], votes = asked.length) {
      [leader, term] = [asked[0] as string, term + 1];
      for (const [i, voter] of asked.entries())
        if (i > 0)
          nodes.ask(leader, voter, term, [log.length, log.at(-1)?.term ?? 0], i < votes, { votersOnly });
    },
    commit(holders: string[], entry = {}) {
      const followers = holders.filter((node) => node !== leader);
      log.push({ term, ...entry });
      followers.forEach(append);
      leaderCommit = log.length;
      append(followers[0] ?? 'n5');
    },
    /** The leader has nothing left to send. */
    idle() {
      const prev = { prevLogIndex: log.length, prevLogTerm: term };
      nodes.send(leader, 'n2', { term, ...prev, entries: [], leaderCommit });
      nodes.send('n2', leader, { term, success: true });
    },
    request(target: string, members: string[], meanwhile = () => {}) {
      const from = nodes.events.length;
      cluster.commit(members, configuration);
      meanwhile();
      const rejoined = members.filter((node) => node === target);
      requestedChanges.push({
        from,
        targets: [target],
        end: { time: nodes.events.length - 1, members, rejoined },
      });
      for (let i = 0; i < 2; i++) cluster.commit(members);
    },
    /** A vote that comes too late to matter. */
    voteLate: (voter: string) => nodes.send(voter, leader, { term, voteGranted: true }),
    findings: (hasLearners = false) => nodes.findings({ requestedChanges, hasLearners }),
    rules: () => nodes.rules({ requestedChanges }),
    suspected: () => nodes.suspected({ requestedChanges }),
  };
  cluster.elect(all, firstVotes);
  return cluster;
}

const first = (count: number) => all.slice(0, count);

describe('an election by two of five nodes that all grant votes', () => {
  const rule = ['leader-without-majority'];
  const elected = (votersOnly = false) => {
    const c = fiveNodes(votersOnly, 2);
    c.commit(all);
    all.slice(2).forEach(c.voteLate);
    return c;
  };

  it('is a breach in a store without a sign of learners', () => {
    expect(elected().rules()).toEqual(rule);
  });

  it('is a suspicion if a status names a learner', () => {
    const { breaches, suspicions } = elected().findings(true);
    expect(breaches).toEqual([]);
    expect(suspicions).toMatchObject([{ sentence: expect.stringContaining('votersOnly: true') }]);
  });

  it('is a breach again if only voters are asked, or if the others campaign', () => {
    const campaigning = elected();
    for (const candidate of ['n2', 'n3', 'n4'])
      campaigning.elect([candidate, ...all.filter((n) => n !== candidate)]);
    for (const c of [elected(true), campaigning])
      expect(c.findings(true).breaches).toMatchObject([{ rule: rule[0] }]);
  });
});

describe('entries that only state the members', () => {
  it.each([1, 3])('leave the majority alone, at the start of %i terms', (terms) => {
    const c = fiveNodes(true);
    for (let term = 1; term <= terms; term++) {
      if (term > 1) c.elect(all);
      c.commit(all, configuration);
    }
    expect(c.findings().doubts).toEqual([]);
    c.commit(first(2));
    expect(c.rules()).toEqual(['commit-without-majority']);
  });
});

describe('a field that is named after members', () => {
  type Fields = (index: number) => object;

  function withEntries(fieldsAt: Fields) {
    const c = fiveNodes();
    for (let index = 1; index <= 60; index++) c.commit(all, fieldsAt(index));
    return c;
  }

  it.each<[string, Fields]>([
    ['one ID', () => ({ memberId: 'n1' })],
    ["the proposer's ID", (index) => ({ memberId: 1 + (index % 3) })],
    ["a client's ID in its command", (index) => ({ command: { voter_id: `client-${index}` } })],
    ['a version', () => ({ configVersion: 1 })],
    ['the same members', () => ({ members: all })],
    ['an operation on a set', (index) => ({ op: 'addMember', value: index })],
    ['an ID, except in every fifth entry', (index) => (index % 5 === 0 ? {} : { memberId: 'n1' })],
  ])('changes nothing if it is in most entries: %s', (_, fieldsAt) => {
    const c = withEntries(fieldsAt);
    expect(c.findings().doubts).toEqual([]);
    c.commit(first(2), fieldsAt(61));
    expect(c.rules()).toEqual(['commit-without-majority']);
  });

  it('changes nothing if each leader writes its own ID', () => {
    const c = fiveNodes();
    c.commit(all, { memberId: 'n1' });
    c.elect(all.toReversed());
    c.commit(['n4', 'n5'], { memberId: 'n5' });
    expect(c.rules()).toEqual(['commit-without-majority']);
  });

  it.each<[string, object, object]>([
    ['is only in the changes', {}, { op: 'remove', memberId: 'n5' }],
    ['has a type beside it', { memberId: 'n1' }, { memberId: 'n1', type: 'removeNode' }],
    ['has a list beside it', { memberId: 'n1' }, { memberId: 'n1', voters: first(3) }],
    ['lists other members', { members: all }, { members: first(3) }],
    ['has another version', { configVersion: 1 }, { configVersion: 2 }],
  ])('may change the members if it %s', (_, ordinary, change) => {
    const c = withEntries(() => ordinary);
    for (let i = 0; i < 2; i++) c.commit(all, change);
    c.commit(first(2), change);
    expect(c.rules()).toEqual([]);
  });

  it('may list other members in the first entry of a term', () => {
    const c = withEntries(() => ({ members: all }));
    c.elect(all);
    c.commit(first(2), { members: first(3) });
    c.commit(first(2), { members: first(3) });
    expect(c.rules()).toEqual([]);
  });
});

describe('a requested change', () => {
  function replaceAll(c: ReturnType<typeof fiveNodes>): void {
    for (const node of all.slice(1)) {
      c.request(
        node,
        all.filter((each) => each !== node),
      );
      c.request(node, all);
    }
    c.elect(all);
    c.commit(all);
  }

  const ownVote = [{ fact: 'n1 led term 1 with only its own vote' }];

  it.each([
    ['refuse', []],
    ['grant', all.slice(1)],
  ])(
    'does not excuse a leader that had only its own vote, if the others %s theirs too late',
    (_, lateVoters) => {
      const c = fiveNodes(false, 1);
      c.commit(['n1']);
      lateVoters.forEach(c.voteLate);
      c.commit(all);
      replaceAll(c);
      expect(c.findings().breaches.slice(0, 1)).toMatchObject(ownVote);
    },
  );

  it('does not excuse an earlier leader that had only its own vote, and asks only voters', () => {
    const c = fiveNodes(true, 1);
    c.commit(all);
    replaceAll(c);
    expect(c.findings().breaches).toMatchObject(ownVote);
  });

  it('does not excuse an earlier leader that had only its own vote, if another node campaigns before it', () => {
    const c = fiveNodes(false, 1);
    c.commit(all);
    c.elect(all.toReversed());
    c.commit(all);
    c.elect(all);
    replaceAll(c);
    expect(c.findings().breaches).toMatchObject(ownVote);
  });

  it.each([
    ['had voted before', all.slice(2)],
    ['had not voted', []],
  ])('of nodes that %s makes an earlier election by two a suspicion', (_, lateVoters) => {
    const c = fiveNodes(false, 2);
    c.commit(all);
    lateVoters.forEach(c.voteLate);
    replaceAll(c);
    expect([c.rules(), c.suspected()]).toEqual([[], ['leader-without-majority']]);
  });

  it('casts no doubt on an earlier election by a majority of all nodes', () => {
    const c = fiveNodes(false, 3);
    c.commit(all);
    replaceAll(c);
    expect(c.suspected()).toEqual([]);
  });

  it('may leave one voter among learners that were asked for votes', () => {
    const c = fiveNodes(false, 2);
    c.commit(all);
    c.request('n2', ['n1', ...all.slice(2)]);
    c.elect(['n1']);
    c.commit(['n1']);
    replaceAll(c);
    expect(c.rules()).toEqual([]);
  });

  it('does not excuse an earlier commit', () => {
    const c = fiveNodes(true);
    c.commit(first(2));
    c.request('n5', first(4));
    c.request('n4', first(3));
    expect(c.rules()).toEqual(['commit-without-majority']);
  });

  it.each([
    [4, 3, []],
    [3, 2, []],
    [3, 1, ['commit-without-majority']],
    [2, 1, ['commit-without-majority']],
  ])('to %i members, and then a commit on %i, breaks %j', (size, copies, rules) => {
    const c = fiveNodes();
    c.commit(all);
    for (let left = 4; left >= size; left--) c.request(`n${left + 1}`, first(left));
    c.commit(first(copies));
    c.idle();
    expect(c.rules()).toEqual(rules);
  });

  it('suggests that no removal was in the backlog before it', () => {
    const c = fiveNodes();
    c.commit(all);
    c.request('n5', first(4));
    c.commit(first(2));
    c.request('n4', first(3));
    expect(c.suspected()).toEqual(['commit-without-majority']);
  });

  it('to four members may be followed by a removal that is still in the backlog', () => {
    const c = fiveNodes();
    c.commit(all);
    c.request('n5', first(4));
    c.idle();
    c.commit(first(2));
    expect(c.rules()).toEqual([]);
    expect(c.findings().doubts).toMatchObject([{ what: 'the exact size of a majority' }]);
    c.idle();
    expect([c.rules(), c.suspected()]).toEqual([[], ['commit-without-majority']]);
  });

  it.each([
    [3, []],
    [2, ['leader-without-majority']],
  ])('with an election by %i of four nodes during it, breaks %j', (votes, rules) => {
    const c = fiveNodes();
    c.commit(all);
    c.request('n5', first(4), () => {
      c.elect(first(4), votes);
      c.commit(first(4));
    });
    expect(c.rules()).toEqual(rules);
    expect(c.findings().cases['leader-without-majority']).toBe(2);
  });

  it('may bring nodes back as learners, until an election shows that they vote', () => {
    const c = fiveNodes(true);
    c.commit(all);
    c.request('n5', first(4));
    c.request('n4', first(3));
    c.request('n4', first(4));
    c.request('n5', all);
    c.commit(first(2));
    expect(c.rules()).toEqual([]);
    expect(c.findings().doubts).toMatchObject([{ what: 'the exact size of a majority' }]);
    c.elect(all);
    c.commit(first(2));
    expect(c.rules()).toEqual(['commit-without-majority']);
  });

  it('is not undone by a candidate that asks the nodes that have left', () => {
    const c = fiveNodes();
    c.commit(all);
    c.request('n5', first(4));
    c.request('n4', first(3));
    c.elect(all, 2);
    c.commit(first(2));
    expect(c.rules()).toEqual([]);
  });
});

describe("a store's own change", () => {
  function changed(votersOnly = true) {
    const c = fiveNodes(votersOnly);
    for (const entry of [{}, configuration, configuration, {}]) c.commit(all, entry);
    return c;
  }

  it('may demote nodes that still get every entry', () => {
    const c = changed();
    c.commit(first(2));
    c.elect(first(3), 2);
    c.commit(first(2));
    expect(c.rules()).toEqual([]);
  });

  it('is in doubt only until the next election', () => {
    const c = changed();
    c.elect(all, 2);
    c.commit(first(2));
    expect(c.rules()).toEqual(['leader-without-majority', 'commit-without-majority']);
  });

  it('leaves open whether the nodes that were asked are learners, until they campaign', () => {
    const c = changed(false);
    c.elect(all, 2);
    for (let i = 0; i < 2; i++) c.commit(first(2));
    expect(c.rules()).toEqual([]);
    for (const candidate of ['n2', 'n3', 'n4', 'n5']) {
      c.elect([candidate, ...all.filter((node) => node !== candidate)]);
      for (let i = 0; i < 2; i++) c.commit(all);
    }
    c.commit(['n4', 'n5']);
    expect(c.rules()).toEqual(['commit-without-majority']);
  });

  it('does not excuse a commit before the first one', () => {
    const c = fiveNodes(true);
    c.commit(first(2));
    c.commit(all, configuration);
    expect(c.rules()).toEqual(['commit-without-majority']);
  });

  it('does not let a leader commit alone', () => {
    const c = changed();
    c.commit(first(1));
    expect(c.rules()).toEqual(['commit-without-majority']);
  });
});

import { expect, it } from 'vitest';
import type { RaftMessage } from '../../../checkers/raft/events.ts';
import { cutLinks } from '../network/cut-links.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';
import { crashBetweenVotes } from './crash-between-votes.ts';

function sent(node: string, to: string, message: RaftMessage) {
  return { node, to, event: 'message', message } as const;
}

const crashed = { voters: ['n2'], term: 5, candidates: ['n3', 'n1'] };
const missed = 'no second candidate reached the voter in the same term';

it.each([
  [5, 5, 9, 5, crashed],
  [4, 5, 10, 5, crashed],
  [4, 4, 9, 4, missed],
  [5, 6, 9, 6, missed],
  [5, 5, 9, 6, missed],
  [5, 5, 8, 5, 'the second candidate had an older log than the first'],
])(
  'a vote for term 5 and index 9 carries term %i, the rival asks for term %i with index %i, and is answered in term %i',
  async (voteTerm, rivalTerm, index, answerTerm, result) => {
    const cluster = new FakeCluster(3);
    const context = cluster.context();
    const messages = [
      sent('n3', 'n2', { type: 'vote', term: 5, last: { term: 4, index: 9 } }),
      sent('n2', 'n3', { type: 'vote-reply', term: voteTerm, granted: true }),
      sent('n1', 'n2', { type: 'vote', term: rivalTerm, last: { term: 4, index } }),
      sent('n2', 'n1', { type: 'vote-reply', term: answerTerm, granted: false }),
    ];
    expect(
      await crashBetweenVotes({
        context,
        messages: { next: async (isWanted) => messages.splice(0, 1).find(isWanted) },
        links: cutLinks(context, 'crash-voter'),
        nodes: context.environment.nodes,
        wanted: [],
        signal: never,
      }),
    ).toEqual(result);
    expect(cluster.journal.filter((entry) => entry.startsWith('start'))).toEqual(['start n2']);
  },
);

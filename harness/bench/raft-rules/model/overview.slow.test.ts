// Compares the overview with the model's own messages, which carry the facts that a spelling may hide.

import { expect, it } from 'vitest';
import { type GroupOverview, isFolded, summaryOf } from '../../../../checkers/raft/overview/overview.ts';
import { Stream } from '../../../core/random.ts';
import { checkExecution } from './check-execution.ts';
import { correctScenario } from './properties.ts';
import { type Execution, execute } from './raft/cluster.ts';
import { drawSpelling, fullSpelling } from './wire/spellings.ts';

const seeds = Array.from({ length: 12 }, (_, index) => index + 1);

/** Each election is named by its term and its candidate. */
function truthOf({ trace }: Execution) {
  const [elections, wins, votes] = [new Set<string>(), new Set<string>(), new Set<string>()];
  for (const event of trace) {
    if (event.kind !== 'send') continue;
    const { from, to, message } = event.packet;
    if (message.type === 'vote' && !message.isPreVote) elections.add(`${message.term} ${from}`);
    if (message.type === 'append') wins.add(`${message.term} ${from}`);
    if (message.type === 'vote-reply' && message.granted && !message.request.isPreVote)
      votes.add(`${message.request.term} ${to} ${from}`);
  }
  return { elections, wins, votes: [...votes] };
}

function winnersOf({ elections }: GroupOverview) {
  return elections.flatMap((row) => (isFolded(row) || row.wonAt === undefined ? [] : row));
}

function votesOf(group: GroupOverview): string[] {
  return winnersOf(group).flatMap(({ term, candidate, votes }) =>
    votes.map(({ node }) => `${term} ${candidate} ${node}`),
  );
}

it.each(seeds)('has every election, winner and vote, and the committed entries (seed %i)', (seed) => {
  const execution = execute(correctScenario(seed));
  const { elections, wins, votes } = truthOf(execution);
  const group = checkExecution(execution, fullSpelling).overview.groups[0] as GroupOverview;
  expect(group.elections.reduce((sum, row) => sum + summaryOf(row).count, 0)).toBe(elections.size);
  expect(new Set(winnersOf(group).map(({ term, candidate }) => `${term} ${candidate}`))).toEqual(wins);
  expect(votesOf(group).sort()).toEqual(votes.filter((vote) => wins.has(vote.replace(/ \w+$/, ''))).sort());
  for (const { log, commit = 0 } of group.finalLogs)
    for (const { term, from, to } of log)
      for (let index = from; index <= Math.min(to, commit); index++)
        expect(term).toBe(execution.oracle.committed[index - 1]?.entry?.term);
});

it.each(seeds)('invents no winner or vote in any spelling (seed %i)', (seed) => {
  const execution = execute(correctScenario(seed));
  const spelling = drawSpelling(Stream.of(seed).fork('spelling').source(), execution.scenario);
  const group = checkExecution(execution, spelling).overview.groups[0] as GroupOverview;
  for (const { term, candidate } of winnersOf(group))
    expect(candidate).toBe(execution.oracle.leaders.get(term));
  expect(truthOf(execution).votes).toEqual(expect.arrayContaining(votesOf(group)));
});

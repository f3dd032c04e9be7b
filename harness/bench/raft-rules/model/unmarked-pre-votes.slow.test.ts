import { expect, it } from 'vitest';
import { checkRaft } from '../../../../checkers/raft/check-raft.ts';
import { undisturbed } from '../../../../checkers/raft/rules/knowledge.ts';
import { checkExecution, withoutPreVoteMark } from './check-execution.ts';
import { correctScenario } from './properties.ts';
import { execute } from './raft/cluster.ts';
import { usesPreVotes } from './raft/habits.ts';
import { fullSpelling } from './wire/spellings.ts';

/** Votes carry the voter's earlier term, and repeated pre-votes in the current term far outnumber them. */
const rareSeeds = [305, 1658];
const scenarios = [...Array.from({ length: 40 }, (_, index) => index + 1), ...rareSeeds].map(correctScenario);

it.each(scenarios)('tells without marks whether a correct model has pre-votes, seed $seed', (scenario) => {
  const events = checkExecution(execute(scenario), fullSpelling).events.map(withoutPreVoteMark);
  const { breaches, doubts } = checkRaft({ source: 'network', events }, { ...undisturbed, firstFaultAt: 0 });
  expect(breaches).toEqual([]);
  expect(doubts.some(({ what }) => what === 'single votes')).toBe(usesPreVotes(scenario.habits));
});

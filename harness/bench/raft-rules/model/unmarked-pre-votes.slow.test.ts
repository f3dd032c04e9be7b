import { expect, it } from 'vitest';
import { checkRaft } from '../../../../checkers/raft/check-raft.ts';
import { ShapeSurvey } from '../../../../checkers/raft/dialect/election-shape.ts';
import { undisturbed } from '../../../../checkers/raft/rules/knowledge.ts';
import { Stream } from '../../../core/random.ts';
import { checkExecution, withoutShape } from './check-execution.ts';
import { correctScenario } from './properties.ts';
import { execute } from './raft/cluster.ts';
import { usesPreVotes } from './raft/habits.ts';
import { drawDamage } from './wire/damage.ts';
import { unmarkedSpelling } from './wire/spellings.ts';

/** Votes carry the voter's earlier term, and repeated pre-votes in the current term far outnumber them. */
const rareSeeds = [305, 1658];
const scenarios = [...Array.from({ length: 40 }, (_, index) => index + 1), ...rareSeeds].map(correctScenario);

it.each(scenarios)('tells without marks whether a correct model has pre-votes, seed $seed', (scenario) => {
  const recorded = checkExecution(execute(scenario), unmarkedSpelling(scenario.seed)).events;
  const survey = new ShapeSurvey();
  for (const event of recorded) survey.add(event);
  expect(survey.rulesOutPreVotes).toBe(!usesPreVotes(scenario.habits));
  for (const events of [recorded, recorded.map(withoutShape)]) {
    const { breaches, doubts } = checkRaft(
      { source: 'network', events },
      { ...undisturbed, firstFaultAt: 0 },
    );
    expect(breaches).toEqual([]);
    expect(doubts.some(({ what }) => what === 'single votes')).toBe(usesPreVotes(scenario.habits));
  }
});

it.each([
  ['the outcome of every reply', 6],
  ['half of all messages', 11],
  ['every append', 229],
  ['the messages of one term', 439],
  ['a few messages', 557],
])('accepts unmarked pre-votes without reading %s', (_, seed) => {
  const execution = execute(correctScenario(seed));
  const damage = drawDamage(Stream.of(seed).fork('x').source(), execution.trace);
  expect(checkExecution(execution, unmarkedSpelling(seed), damage).breaches).toEqual([]);
});

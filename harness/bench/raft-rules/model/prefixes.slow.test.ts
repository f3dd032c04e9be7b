import { expect, it } from 'vitest';
import { settledInPrefixes } from '../../../../checkers/raft/prefixes.fixture.ts';
import { Stream } from '../../../core/random.ts';
import { checkExecution } from './check-execution.ts';
import { correctScenario } from './properties.ts';
import { execute } from './raft/cluster.ts';
import { drawDamage } from './wire/damage.ts';
import { drawSpelling, unmarkedSpelling } from './wire/spellings.ts';

const isLong = process.env['FAULTLINE_LONG'] === '1';
const seeds = Array.from({ length: isLong ? 500 : 15 }, (_, index) => index + 1);
/** The final check would convict some of their prefixes. */
const misleadingSeeds = [26, 104, 134];

it.each(seeds)('no prefix convicts a correct model in a drawn spelling, seed %i', (seed) => {
  const random = Stream.of(seed).fork('prefixes').source();
  const execution = execute(correctScenario(seed));
  const spelling = drawSpelling(random, execution.scenario);
  const damage = seed % 3 === 0 ? drawDamage(random, execution.trace) : undefined;
  const { events } = checkExecution(execution, spelling, damage);
  // A prefix of merged files ends at another moment for each node, as when some of them are written late.
  expect(settledInPrefixes({ source: spelling.view === 'network' ? 'network' : 'files', events })).toEqual(
    [],
  );
});

it.each([...new Set([...seeds, ...misleadingSeeds])])(
  'nor one whose pre-votes have no mark, seed %i',
  (seed) => {
    const { events } = checkExecution(execute(correctScenario(seed)), unmarkedSpelling(seed));
    expect(settledInPrefixes({ source: 'network', events })).toEqual([]);
  },
);

import { expect, it } from 'vitest';
import { compareScorecards } from './comparison.ts';
import { comparisonText } from './comparison-text.ts';
import { type Row, type Scorecard, scorecardFormat } from './scorecard.ts';

function scorecard(system: string, rows: readonly Row[], environment = 'sim'): Scorecard {
  const setting = { system, environment, seed: 1 };
  const startedAt = '2030-01-01T00:00:00.000Z';
  return { format: scorecardFormat, startedAt, setting, isShort: true, rows };
}

const held = { standing: 'held', sentence: 'no violation', results: [] } as const;
const safety: Row = { ...held, name: 'safety', title: 'Safe' };
const available = (values: readonly number[]): Row => ({
  ...held,
  name: 'availability',
  title: 'Available',
  plot: { title: 'Time', unit: 'ms', groups: [{ label: 'kill', values }] },
});

it('has a row for each guarantee, and says where systems differ beyond the spread', () => {
  const comparison = compareScorecards([
    scorecard('register', [safety, available([250, 300, 350])]),
    scorecard('/stores/mine.mjs', [available([2_000, 1_800, 2_200])]),
    scorecard('etcd', [available([290, 320])]),
  ]);
  expect(comparisonText(comparison)).toBe(
    `
           register                  mine.mjs             etcd                      different
Safe       met                       unknown              unknown
Available  met                       met                  met
  Time (in ms or s, lower is better)
  kill     300 ms (174 to 516 ms) *  2 s (1.2 to 3.33 s)  290 ms (145 to 582 ms) *  columns 1 and 2, 2 and 3
* better by more than run-to-run variation`.slice(1),
  );
  expect(comparison.rows[1]?.plot?.groups.map(({ label }) => label)).toEqual([
    'kill: register',
    'kill: mine.mjs',
    'kill: etcd',
  ]);
});

it.each([
  ['per second', undefined, 2],
  ['ratio', undefined, 2],
  ['ratio', 1.3, 1],
] as const)('marks the better value: %s with the bound %s', (unit, limit, better) => {
  const card = (system: string, value: number) => {
    const plot = { title: 'Rate', unit, groups: [{ label: 'all', values: [value, value] }] };
    return scorecard(system, [{ ...safety, plot: limit === undefined ? plot : { ...plot, limit } }]);
  };
  const { rows } = compareScorecards([card('slow', 1), card('same', 1), card('other', 90)]);
  const marked = rows[0]?.cells.map(({ figures }) => figures[0]?.isBetter === true);
  expect(marked).toEqual(better === 1 ? [true, true, false] : [false, false, true]);
});

it('tells columns of the same system apart', () => {
  const names = (...cards: readonly Scorecard[]) => compareScorecards(cards).systems;
  const card = scorecard('register', []);
  expect(names(card, scorecard('register', [], 'docker'))).toEqual(['register, sim', 'register, docker']);
  expect(names(card, card)).toEqual(['1: register', '2: register']);
});

it('does not compare a figure with one that was measured in another unit', () => {
  const rates = (unit: 'per second' | 'ratio', values: readonly number[]): Row => ({
    ...held,
    name: 'reads',
    title: 'Strong against weak',
    plot: { title: 'Rates', unit, groups: [{ label: 'etcd-serializable', values }] },
  });
  const { rows } = compareScorecards([
    scorecard('etcd', [rates('ratio', [2.5, 2.6])]),
    scorecard('etcd', [rates('per second', [900, 950])], 'local'),
  ]);
  expect(rows[0]?.cells[1]?.figures[0]?.text).toContain('900/s');
  expect(rows[0]?.differences).toEqual({});
  expect(rows[0]?.plot?.groups).toHaveLength(1);
});

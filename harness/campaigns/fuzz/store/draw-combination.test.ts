import { describe, expect, it } from 'vitest';
import { type Combination, drawCombination } from './draw-combination.ts';
import type { StoreSearch } from './search-space.ts';

const search: StoreSearch = {
  fixed: {},
  workloads: [{ name: 'register' }, { name: 'set' }, { name: 'kv', calls: 10 }],
  faults:
    'partition slow delay long-delay reset crash-voter catch-up pause freeze kill power terminate membership clock failover'.split(
      ' ',
    ),
  settings: { snapshotEntries: ['1000', '10', '100000'], preVote: ['true', 'false'] },
};

/** Trials that change the membership always have the smallest threshold and a register. */
const withoutMembership = { ...search, faults: search.faults.filter((fault) => fault !== 'membership') };

function trials(count: number, firstSeed = 1, space = search): readonly Combination[] {
  return Array.from({ length: count }, (_, i) => drawCombination(space, firstSeed + i));
}

function missingPairs(drawn: readonly Combination[]): readonly string[] {
  const has = drawn.map(({ workload, faults, settings }) => [
    workload.name,
    ...faults,
    ...settings.map((entry) => entry.join('=')),
  ]);
  const others = [
    ...search.faults,
    'register',
    'set',
    'kv',
    'snapshotEntries=10',
    'preVote=true',
    'preVote=false',
  ];
  return search.faults.flatMap((a, i) =>
    others
      .slice(i + 1)
      .flatMap((b) => (has.some((names) => names.includes(a) && names.includes(b)) ? [] : [`${a} ${b}`])),
  );
}

describe('the combinations of consecutive seeds', () => {
  it.each([1, 133, 132_001])(
    'from seed %i pair each fault with every other fault, workload and small setting',
    (firstSeed) => {
      expect(missingPairs(trials(77, firstSeed))).toEqual([]);
    },
  );

  it("combine the adapter's faults with a partition and a small threshold early", () => {
    expect(missingPairs(trials(7))).not.toContain('partition membership');
    const missing = missingPairs(trials(14));
    for (const fault of ['partition', 'power', 'kill', 'pause', 'catch-up', 'membership', 'failover'])
      expect(missing).not.toContain(`${fault} snapshotEntries=10`);
  });

  it('use the smallest value of a threshold first and most, and the others too', () => {
    const values = trials(30, 1, withoutMembership).map(({ settings }) => settings[0]?.[1]);
    expect(values[0]).toBe('10');
    expect(values.filter((value) => value === '10')).toHaveLength(20);
    expect(new Set(values).size).toBe(3);
  });

  it('change the membership within four trials of any seed, with crashes and the smallest threshold', () => {
    for (let firstSeed = 1; firstSeed <= 11; firstSeed++) {
      const trial = trials(4, firstSeed).find(({ theme }) => theme?.name === 'membership');
      expect(trial?.faults[0]).toBe('membership');
      expect(['kill', 'power', 'terminate']).toContain(trial?.faults[1]);
      expect(trial?.settings[0]).toEqual(['snapshotEntries', '10']);
    }
  });

  it('give a workload with many calls more trials', () => {
    const names = trials(16, 1, withoutMembership).map(({ workload }) => workload.name);
    expect(['register', 'set', 'kv'].map((name) => names.filter((each) => each === name).length)).toEqual([
      3, 3, 10,
    ]);
  });

  it('have one to six faults, and only the long ones have more than four', () => {
    const shapes = trials(14).map(({ faults, isLong }) => `${new Set(faults).size}${isLong ? ' long' : ''}`);
    expect([...new Set(shapes)].toSorted()).toEqual(['1', '2', '3', '4', '6 long']);
  });

  it.each([0, 8, 30])('have every fault by seed 11, with %i more', (count) => {
    const faults = [...search.faults, ...Array.from({ length: count }, (_, i) => `own-${i}`)];
    const timing = { startMs: 500, latencyMs: 5, failoverMs: 500 };
    const drawn = trials(11, 1, { ...search, faults, timing, storm: { syncsLater: false } });
    expect(new Set(drawn.flatMap((trial) => trial.faults))).toEqual(new Set([...faults, 'storm']));
  });

  it('do not depend on the order in which seeds are drawn', () => {
    const fresh = { ...search };
    for (const seed of [200, 7, 0, 90])
      expect(drawCombination(fresh, seed)).toEqual(drawCombination({ ...search }, seed));
    expect(drawCombination(fresh, 5)).toEqual(trials(5).at(-1));
  });

  it('have no faults if the search has none', () => {
    expect(trials(7, 1, { ...search, faults: [] }).flatMap(({ faults }) => faults)).toEqual([]);
  });
});

import { describe, expect, it } from 'vitest';
import { raftRuleNames } from '../../../../checkers/raft/rule-names.ts';
import { knownMisses } from './known-misses.fixture.ts';
import {
  acceptsChangingMembers,
  acceptsCorrectModel,
  acceptsMentionsOfMembers,
  changingScenario,
  correctScenario,
  describeCounterexample,
  findsBugInEverySpelling,
  firstSeedThatShows,
  keepsDoubtLocal,
  type Property,
  withBug,
} from './properties.ts';
import { type Bug, bugNames, bugs } from './raft/bugs.ts';
import { execute } from './raft/cluster.ts';
import { habitNames } from './raft/habits.ts';

const isLong = process.env['FAULTLINE_LONG'] === '1';
const seeds = Array.from({ length: isLong ? 20_000 : 40 }, (_, index) => index + 1);
/** A long run shows its progress, and `-t` can repeat one batch. */
const batchSize = 1_000;
const batchStarts = seeds.filter((seed) => seed % batchSize === 1);
const timeout = 120_000 + seeds.length * 1_000;
const maxSearchSeed = 1_000;

const properties: readonly [title: string, property: Property, maxSeed?: number][] = [
  ['accepts a correct model in any dialect, with any messages unreadable', acceptsCorrectModel],
  ['accepts a correct model whose members change', acceptsChangingMembers, 5_000],
  ['accepts such a model if other fields mark its changes', acceptsMentionsOfMembers, 5_000],
  ['finds a bug in every spelling that carries the same facts', findsBugInEverySpelling],
  ['finds a breach despite unreadable messages long before it or between other nodes', keepsDoubtLocal],
];

describe('the model', { timeout }, () => {
  it("elects leaders, commits entries and keeps Raft's invariants", () => {
    let productiveRuns = 0;
    for (const seed of seeds) {
      const { oracle, scenario } = execute(correctScenario(seed));
      expect([...oracle.violations], JSON.stringify(scenario)).toEqual([]);
      if (oracle.leaders.size >= 2 && oracle.committed.length >= 5) productiveRuns++;
    }
    expect(productiveRuns).toBeGreaterThan(0.8 * seeds.length);
  });

  it("keeps Raft's invariants while its members change", () => {
    let changes = 0;
    for (const seed of seeds) {
      const { oracle, scenario } = execute(changingScenario(seed));
      expect([...oracle.violations], JSON.stringify(scenario)).toEqual([]);
      changes += oracle.committed.filter(({ entry }) => entry?.command === 'change').length;
    }
    expect(changes).toBeGreaterThan(0.5 * seeds.length);
  });

  it.each<[Bug, string]>([
    ['vote-not-saved', 'one vote in a term'],
    ['refusal-counted', 'election safety'],
    ['leader-drops-tail', 'leader completeness'],
    ['skips-consistency-check', 'log matching'],
    ['commits-alone', 'state machine safety'],
  ])('notices that %s violates "%s"', (bug, invariant) => {
    const violates = (seed: number) =>
      execute(withBug({ seed, habits: [] }, bug)).oracle.violations.has(invariant);
    expect(Array.from({ length: maxSearchSeed }, (_, index) => index + 1).some(violates)).toBe(true);
  });

  it('has a bug for every rule', () => {
    expect(new Set(bugNames.flatMap((bug) => bugs[bug].rules))).toEqual(new Set(raftRuleNames));
  });
});

describe('the checker', { timeout }, () => {
  describe.each(batchStarts)('from seed %i', (start) => {
    const batch = seeds.filter((seed) => seed >= start && seed < start + batchSize);

    it.each(properties.filter(([, , maxSeed = Infinity]) => start <= maxSeed))('%s', (_, property) => {
      const listed = knownMisses.filter((miss) => miss.property === property).map(({ seed }) => seed);
      const misses: string[] = [];
      let decided = 0;
      for (const seed of batch) {
        const result = property(seed);
        if (typeof result === 'object' && !listed.includes(seed)) misses.push(describeCounterexample(result));
        if (result === 'holds') decided++;
      }
      if (misses.length > 0) expect.fail(misses.join('\n'));
      expect(decided).toBeGreaterThan(0.15 * batch.length);
    });
  });

  it.each(knownMisses)(
    'still has the known miss of seed $seed',
    ({ seed, property, problem, rule, reason }) => {
      const result = property(seed);
      const found =
        typeof result === 'object' ? { problem: result.problem, rule: result.breach.rule } : result;
      expect(found, `update known-misses.fixture.ts, which says: ${reason}`).toEqual({ problem, rule });
    },
  );

  it.each([1397, 4604, 4883, 8559, 12_866, 204_488])(
    'accepts votes with an earlier term that look like late ones, seed %i',
    (seed) => {
      expect(correctScenario(seed).habits).toContain('vote-replies-with-old-term');
      expect(acceptsCorrectModel(seed)).toBe('holds');
    },
  );

  it.each([2502, 4812])('convicts no unsent removal and no late refusal, seed %i', (seed) => {
    expect(acceptsChangingMembers(seed)).toBe('holds');
  });

  it.each([9535, 16_093])('counts no grant for an unread request in much later terms, seed %i', (seed) => {
    expect(keepsDoubtLocal(seed)).toBe('holds');
  });

  it('accepts a late refusal that its commit index gives away', () => {
    expect(acceptsCorrectModel(200_533)).toBe('holds');
  });

  it('pairs a late refusal by its connection, although some replies come on another', () => {
    expect(acceptsChangingMembers(400_811)).toBe('holds');
  });

  it('accepts a commit index of 0 that a node was told by omission', () => {
    expect(acceptsChangingMembers(502_159)).toBe('holds');
  });

  it('does not take the entries of an unread first term for founding entries', () => {
    expect(acceptsChangingMembers(503_615)).toBe('holds');
  });

  it.each([100_917, 103_476, 602_538])(
    'accepts a leader of four whose log has an unsent removal, seed %i',
    (seed) => {
      expect(acceptsChangingMembers(seed)).toBe('holds');
    },
  );

  it('accepts an unsent removal if the only sign of changing members is an ordinary field', () => {
    expect(acceptsMentionsOfMembers(2502)).toBe('holds');
  });

  it('notices repeated replies although requests were open at a restart', () => {
    expect(acceptsChangingMembers(703_669)).toBe('holds');
  });

  it.each(bugNames)('finds %s, with and without habits', (bug) => {
    expect(firstSeedThatShows(bug, [], maxSearchSeed)).toBeDefined();
    // A short run deals the habits out among the bugs.
    const habits = habitNames.filter((_, index) => isLong || bugNames[index % bugNames.length] === bug);
    const hidingHabits = habits.filter(
      (habit) => firstSeedThatShows(bug, [habit], maxSearchSeed) === undefined,
    );
    expect(hidingHabits).toEqual([]);
  });
});

// Generates histories of a correct store for subsets of calls and forms of results, corrupts one result, and compares the checker with
// a search through all witnesses.

import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { History, type NewOp } from '../../history/history.ts';
import type { Json } from '../../json.ts';
import { randomNumbers } from '../../random-numbers.ts';
import { withWeakerReads } from './allow.ts';
import { arbitraryOps, hasWitness, mutated } from './brute-force.fixture.ts';
import { decide } from './decide.ts';
import { Facts } from './facts/facts.ts';
import { FormError } from './reading/members.ts';
import { type Recording, readKvHistory } from './reading/read-kv-history.ts';
import { applyRules } from './rules/apply-rules.ts';
import { Findings, watchKinds } from './rules/findings.ts';
import { WitnessSearch } from './search/witness-search.ts';
import { type Call, get, historyOf, put, update } from './sequential-calls.fixture.ts';
import { type KvShape, simulatedKv, simulatedKvOps } from './simulated-kv.fixture.ts';
import { verifyKvWitness } from './specification/verify-witness.ts';

const isLong = process.env['FAULTLINE_LONG'] === '1';

function diceOf(seed: number): (count: number) => number {
  const random = randomNumbers(seed);
  return (count) => Math.floor(random() * count);
}

function randomShape(below: (count: number) => number, operations: number): KvShape {
  const pick = <const T>(...choices: T[]): T => choices[below(choices.length)] as T;
  const versions = pick('revisions', 'revisions', 'revisions', 'counters', 'etags', 'both', 'none');
  const deletes = pick('full', 'full', 'boolean', 'nothing', 'silent', 'tombstone');
  const canWatch = (versions === 'revisions' || versions === 'both') && deletes !== 'silent';
  const others = [
    'get',
    'put',
    'create',
    'update',
    'delete',
    'delete-if',
    // A batch returns only a revision, and alone would hide that the versions are counters.
    ...(versions === 'both' ? [] : ['batch']),
    'list',
    ...(canWatch ? ['watch', 'watch'] : []),
  ];
  return {
    operations,
    clients: 1 + below(4),
    calls: [
      pick('put', 'create'),
      pick('get', 'list', canWatch ? 'watch' : 'get'),
      ...others.filter(() => below(2) === 0),
    ],
    versions,
    deletes,
    crashed: pick(0, 0.1, 0.3),
    keys: 1 + below(2),
    hasGaps: below(4) === 0,
    // A revision identifies one state, so a store whose deletes take none cannot return it from a read.
    hidesReadRevisions: below(3) === 0 || deletes === 'silent',
    lists: pick('atomic', 'atomic', 'key-by-key', 'without-values', 'paged'),
    ...(below(4) === 0 && { values: 2 }),
    watchesFromNow: below(3) === 0,
    hidesWriteRevisions: versions === 'revisions' && below(4) === 0,
  };
}

/** Like Consul. Writes that return their revision are converted before the search, which brute force does not do. */
const skippingStore = {
  versions: 'revisions',
  deletes: 'boolean',
  values: 2,
  hidesWriteRevisions: true,
  skipsUnchanged: true,
} as const;

function ruleFindings(recording: Recording): string[] {
  const found = new Findings(recording.history, recording.scale);
  applyRules(new Facts(recording), [], found, budget({}));
  return [...found.first.values()].map(({ happened }) => happened);
}

it('finds a witness for every history of a correct store, and no rule objects', () => {
  for (let seed = 1; seed <= (isLong ? 4000 : 60); seed++) {
    const shape = { ...randomShape(diceOf(seed), 150), crashed: 0.05 * (seed % 3) };
    const recording = readKvHistory(simulatedKv(seed, shape));
    const about = `seed ${seed}: ${JSON.stringify(shape)}`;
    expect(decide(recording, [], budget({ timeMs: 60_000 })).validity, about).toBe('valid');
    expect(ruleFindings(recording), about).toEqual([]);
  }
}, 900_000);

it.each(['revisions', 'etags', 'counters'] as const)(
  'finds a witness with %s in one pass over many windows',
  (versions) => {
    const calls = ['get', 'put', 'create', 'update', 'delete', 'list'];
    const shape = {
      operations: 4000,
      operationsPerPrefix: 1200,
      clients: 10,
      crashed: 0.05,
      calls,
      versions,
    };
    const recording = readKvHistory(simulatedKv(1, shape));
    const witness = new WitnessSearch(new Facts(recording), [], budget({})).quickly();
    expect(verifyKvWitness(recording, witness ?? [])).toBeUndefined();
  },
  120_000,
);

it('refutes a stale read of a version that no write of a repeated value returned', () => {
  const call = (f: string, argument: number | null, value: Json): NewOp[] => [
    { type: 'invoke', time: 0, process: 0, f, key: 'a', value: argument },
    { type: 'ok', time: 0, process: 0, f, key: 'a', value },
  ];
  const validityOf = (version: string): string => {
    const writes = ['e1', 'e2'].flatMap((each) => call('put', 1, { version: each }));
    const history = History.of([...writes, ...call('get', null, { value: 1, version })]);
    return decide(readKvHistory(history), ['stale'], budget({})).validity;
  };
  expect(['e1', 'e3'].map(validityOf)).toEqual(['valid', 'invalid']);
});

it.each([
  ['valid', 'put'],
  ['invalid', 'create'],
])('is %s if a stale read returns the value of one of two timed-out calls of %s', (validity, f) => {
  const value = 1;
  const op = (type: NewOp['type'], process: number, name: string, result: Json): NewOp => ({
    type,
    time: 0,
    process,
    f: name,
    key: 'a',
    value: result,
  });
  const history = History.of([
    op('invoke', 0, 'put', 2),
    op('ok', 0, 'put', { version: 'e1' }),
    ...[1, 2].flatMap((process) => [op('invoke', process, f, value), op('info', process, f, value)]),
    op('invoke', 0, 'get', null),
    op('ok', 0, 'get', { value, version: 'e2' }),
  ]);
  expect(decide(readKvHistory(history), ['stale'], budget({})).validity).toBe(validity);
});

it.each([
  ['nothing', []],
  ['stale reads', ['stale']],
  ['writes that change nothing', ['unchanged']],
  ['one kind', [...watchKinds, 'stale', 'spurious', 'inconsistent']],
])(
  'agrees with brute force on corrupted histories if it allows %s',
  (_, kinds) => {
    const seen = { valid: 0, invalid: 0, unknown: 0 };
    for (let seed = 1; seed <= (isLong ? 20_000 : 700); seed++) {
      const below = diceOf(seed);
      const skips = kinds.includes('unchanged');
      const shape = { ...randomShape(below, 3 + below(4)), ...(skips && skippingStore) };
      const ops = mutated([...simulatedKvOps(seed, shape)], below);
      const allow = kinds.slice(seed % (kinds.length || 1)).slice(0, 1);
      const recording = readOrRefuse(History.of(ops));
      if (recording === undefined) continue;
      const lines = ops.map(
        ({ type, process, f, key, value }) => `${type} ${process} ${f} ${key} ${JSON.stringify(value)}`,
      );
      const about = `seed ${seed}, allow ${allow.join()}\n${lines.join('\n')}`;
      const { validity } = decide(recording, allow, budget({}));
      seen[validity]++;
      const weaker = withWeakerReads(recording, allow);
      const isValid = hasWitness(weaker, allow);
      // The rules check more of a weakened read than its witness can show, such as the order of the revisions that it returned.
      if (weaker === recording || !isValid) expect(validity, about).toBe(isValid ? 'valid' : 'invalid');
      expect(validity, about).not.toBe('unknown');
      if (allow.length > 0 || !isValid) continue;
      expect(ruleFindings(recording), about).toEqual([]);
      // The quick search rarely leaves anything for the other two.
      for (const modes of [['lenient', 'complete'], ['complete']] as const)
        expect(new WitnessSearch(new Facts(recording), [], budget({})).thoroughly(modes).kind, about).toBe(
          'found',
        );
    }
    expect(Math.min(seen.valid, seen.invalid)).toBeGreaterThan(200);
  },
  1_800_000,
);

it('finds a witness that the guided search misses, because it needs three timed-out writes in a row', () => {
  const calls: Call[] = [
    put('x', 1, { version: 'e1' }),
    ['delete', 'x', undefined, 'lost'],
    ['create', 'x', 2, 'lost'],
    update(3, 'e2', 'lost'),
    update(3, 'e2', 'lost'),
    get('x', 3),
  ];
  const recording = readKvHistory(historyOf(calls));
  const result = new WitnessSearch(new Facts(recording), [], budget({})).thoroughly();
  expect(result.kind).toBe('found');
  expect(verifyKvWitness(recording, result.kind === 'found' ? result.witness : [])).toBeUndefined();
});

function longerOps(seed: number, below: (count: number) => number): NewOp[] {
  const versions = seed % 3 === 0 ? 'revisions' : 'none';
  const others = ['create', 'update', 'batch', 'list'].filter(() => below(2) === 0);
  const shape: KvShape = {
    operations: versions === 'none' ? 12 + below(9) : 8 + below(4),
    clients: 2 + below(2),
    calls: ['put', 'get', 'get', 'delete', ...others],
    versions,
    crashed: versions === 'none' ? 0.5 : 0.25,
    keys: 1 + below(2),
    values: 2 + below(2),
  };
  return mutated([...simulatedKvOps(seed, shape)], below);
}

it.each<[string, number, typeof longerOps]>([
  ['corrupted', 250, longerOps],
  ['arbitrary', 150, (_, below) => arbitraryOps(below)],
])(
  'agrees with brute force on longer %s histories',
  (_, count, opsOf) => {
    const seen = { valid: 0, invalid: 0, unknown: 0 };
    for (let seed = 1; seed <= (isLong ? 20 * count : count); seed++) {
      const recording = readOrRefuse(History.of(opsOf(seed, diceOf(seed))));
      if (recording === undefined) continue;
      const isValid = hasWitness(recording);
      const { validity } = decide(recording, [], budget({}));
      seen[validity]++;
      expect(validity, `seed ${seed}`).toBe(isValid ? 'valid' : 'invalid');
      if (!isValid) continue;
      for (const modes of [undefined, ['complete'] as const]) {
        const result = new WitnessSearch(new Facts(recording), [], budget({})).thoroughly(modes);
        expect(result.kind, `seed ${seed}`).toBe('found');
      }
    }
    expect(Math.min(seen.valid, seen.invalid)).toBeGreaterThan(count / 10);
  },
  1_800_000,
);

function readOrRefuse(history: History): Recording | undefined {
  try {
    return readKvHistory(history);
  } catch (error) {
    if (error instanceof FormError) return undefined;
    throw error;
  }
}

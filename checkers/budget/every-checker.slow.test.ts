// Holds every checker to its budget. The budget is a fake clock that advances with each poll, so no test depends on real time.

import { describe, expect, it } from 'vitest';
import type { Budget, CheckResult, GaveUp } from '../checker.ts';
import { requiredGuarantees } from '../guarantees.ts';
import { History, type NewOp } from '../history/history.ts';
import type { Json } from '../json.ts';
import { models } from '../objects/registry.ts';
import { type BuiltInChecker, builtInChecker, type ObjectCheckerName, objectCheckers } from '../registry.ts';
import { simulatedBacklog } from './simulated-backlog.fixture.ts';

/** A function, its argument and its result. */
type Line = readonly [f: string, argument?: Json | undefined, result?: Json];
/** The n-th pair of operations of a correct object. */
type Round = (n: number) => readonly [Line, Line];

const register: Round = (n) => [
  ['write', n],
  ['read', undefined, n],
];
const versioned: Round = (n) => [
  ['write', n, [n, n]],
  ['read', undefined, [n, n]],
];
const lock: Round = (n) => [
  ['acquire', 'a', n],
  ['release', 'a'],
];
const counter: Round = (n) => [
  ['add', 1, n],
  ['read', undefined, n],
];
const queue: Round = (n) => [
  ['enqueue', n],
  ['dequeue', undefined, n],
];
/** Reads are rare, because each returns all elements. */
const growing =
  (f: string): Round =>
  (n) => [[f, 2 * n - 2], n % 500 === 0 ? ['read', undefined, upTo(2 * n - 2)] : [f, 2 * n - 1]];
const upTo = (last: number): number[] =>
  Array.from({ length: last + 1 }, (_, i) => i).filter((i) => i % 1000 !== 999);

const modelRounds: Readonly<Record<string, Round>> = {
  register,
  'cas-register': register,
  'weak-cas-register': register,
  'strict-cas-register': register,
  'versioned-register': versioned,
  'revision-register': versioned,
  'kv-append': (n) => [
    ['put', `${n}`],
    ['get', undefined, `${n}`],
  ],
  map: (n) => [
    ['write', { a: n }],
    ['read', ['a'], { a: n }],
  ],
  mutex: lock,
  'fenced-lock': lock,
  counter,
  set: growing('add'),
  queue,
  stack: (n) => [
    ['push', n],
    ['pop', undefined, n],
  ],
  list: growing('append'),
};

const objectRounds: Readonly<Partial<Record<ObjectCheckerName, Round>>> = {
  set: growing('add'),
  queue,
  counter,
  ids: (n) => [
    ['generate', undefined, n],
    ['generate', undefined, -n],
  ],
  bank: () => [
    ['transfer', { from: 'a', to: 'a', amount: 1 }],
    ['read', undefined, { a: 9 }],
  ],
  log: (n) => [
    ['send', n, n - 1],
    ['poll', n - 1, [[n - 1, n]]],
  ],
  fencing: (n) => [
    ['acquire', 'a', n],
    ['put', n],
  ],
  kv: (n) => [
    ['put', n, { revision: n }],
    ['get', undefined, { value: n, version: n, revision: n }],
  ],
  echo: (n) => [
    ['echo', n, n],
    ['echo', -n, -n],
  ],
};

const transactions =
  (write: string, read: (n: number) => Json): Round =>
  (n) => [
    ['txn', [[write, n, n]], [[write, n, n]]],
    ['txn', [['r', n, null]], [['r', n, read(n)]]],
  ];

function historyOf(round: Round | undefined, rounds: number): History {
  if (round === undefined) throw new Error('a new checker needs a history in this test');
  const lines = Array.from({ length: rounds }, (_, n) => round(n + 1)).flat();
  return History.of(
    lines.flatMap(([f, argument, result]): NewOp[] => [
      { time: 0, process: 0, type: 'invoke', f, ...(argument !== undefined && { value: argument }) },
      { time: 0, process: 0, type: 'ok', f, ...(result !== undefined && { value: result }) },
    ]),
  );
}

async function checkWithin(
  spec: BuiltInChecker,
  history: History,
  allowedPolls: number,
  cause: GaveUp = 'time',
) {
  let polls = 0;
  const budget: Budget = { giveUp: () => (++polls > allowedPolls ? cause : undefined) };
  const result = (await builtInChecker(spec, { threads: 0 })?.check(history, budget)) as CheckResult;
  return { result, polls };
}

/** A checker may poll a few more times while it unwinds. */
const maxLatePolls = 50;

type Case = readonly [name: string, spec: BuiltInChecker, round: Round | undefined];

const cases: readonly Case[] = [
  ...models.map(
    ({ name }): Case => [`the model ${name}`, { checker: 'linearizable', model: name }, modelRounds[name]],
  ),
  ...objectCheckers.map((checker): Case => [`the checker ${checker}`, { checker }, objectRounds[checker]]),
  ...requiredGuarantees.map(
    (level): Case =>
      level === 'eventual'
        ? [level, { checker: 'consistency', model: 'counter', level }, counter]
        : [level, { checker: 'consistency', model: 'register', level }, register],
  ),
  ['transactions on lists', { checker: 'transactions' }, transactions('append', (n) => [n])],
  ['transactions on registers', { checker: 'transactions' }, transactions('w', (n) => n)],
];

/** One late call returns the result of an early one, or one that never occurs. */
function withWrongResult(round: Round | undefined, wrong: Json | undefined): Round {
  return (n) => {
    const [first, [f, argument, result]] = round!(n);
    return [first, [f, argument, n === 1500 ? (wrong ?? round!(500)[1][2]) : result] as Line];
  };
}

const wrongResults: Readonly<Record<string, Json>> = {
  'the checker bank': { a: 1 },
  'the checker log': [[1499, 7]],
  'transactions on lists': [['r', 1500, []]],
  'transactions on registers': [['r', 1500, null]],
};
/** Their second calls return nothing, or an old result is legal. */
const neverWrong = /mutex|fenc|monotonic-writes|writes-follow-reads|eventual/;

describe.each(cases.filter(([name]) => !neverWrong.test(name)))('%s', (name, spec, round) => {
  it('stops when it is told to, also while it explains a violation', async () => {
    const history = historyOf(withWrongResult(round, wrongResults[name]), 1500);
    const unlimited = await checkWithin(spec, history, Infinity);
    expect(unlimited.result.validity, unlimited.result.summary).toBe('invalid');
    for (const share of [0.5, 0.9]) {
      const allowed = Math.floor(share * unlimited.polls);
      const { result, polls } = await checkWithin(spec, history, allowed, 'interrupted');
      expect(result.validity).not.toBe('valid');
      expect(polls - allowed).toBeLessThanOrEqual(maxLatePolls);
    }
  });
});

describe.each(cases)('%s', (_, spec, round) => {
  it('is unknown if it starts without time, and stops whenever the time runs out', async () => {
    const history = historyOf(round, 1500);
    const unlimited = await checkWithin(spec, history, Infinity);
    expect(unlimited.result.validity, unlimited.result.summary).toBe('valid');
    const late = await checkWithin(spec, history, 0);
    expect(late.result).toMatchObject({ validity: 'unknown', lacks: [{ of: 'time' }] });
    for (const share of [0.1, 0.5, 0.9]) {
      const allowed = Math.floor(share * unlimited.polls);
      const { result, polls } = await checkWithin(spec, history, allowed);
      expect(result.validity).not.toBe('invalid');
      expect(polls - allowed).toBeLessThanOrEqual(maxLatePolls);
    }
  });
});

describe.each(['stack', 'queue'] as const)('a %s with a long backlog', (model) => {
  const spec = { checker: 'linearizable', model } as const;

  it.each([{ clients: 1 }, { clients: 1, values: 3 }, { clients: 10 }, { clients: 10, crashed: 0.02 }])(
    'polls in proportion to its length, and stops halfway: %j',
    async (shape) => {
      const history = simulatedBacklog(5, { ...shape, model, operations: 12_000 });
      const { result, polls } = await checkWithin(spec, history, Infinity);
      expect(result.validity).toBe('valid');
      expect(polls).toBeGreaterThan(10);
      const allowed = Math.floor(polls / 2);
      const stopped = await checkWithin(spec, history, allowed);
      expect(stopped.result).toMatchObject({ validity: 'unknown', lacks: [{ of: 'time' }] });
      expect(stopped.polls - allowed).toBeLessThanOrEqual(maxLatePolls);
    },
  );

  it('stays invalid if the time runs out while the violation is explained', async () => {
    const history = simulatedBacklog(5, { clients: 10, model, operations: 12_000 });
    const { polls } = await checkWithin(spec, history, Infinity);
    const takes = history.opsWhere(({ type, f }) => type === 'ok' && /pop|dequeue/.test(f));
    const [first, second] = [takes[3000]!, takes[3500]!];
    const swapped = history.changed((op) => {
      const other = op.index === first.index ? second : op.index === second.index ? first : undefined;
      return other === undefined ? op : { ...op, value: other.value! };
    });
    expect((await checkWithin(spec, swapped, polls)).result.validity).toBe('invalid');
  });
});

import { expect, it } from 'vitest';
import { type Budget, budget, type Checker } from './checker.ts';
import { conclusionOf, withViolationsAccepted } from './checklist.ts';
import type { History } from './history/history.ts';
import { done, invoke, ok, scripted } from './history/scripted-history.fixture.ts';
import { get, historyOf, list, put, update } from './objects/kv/sequential-calls.fixture.ts';
import { builtInChecker, type ObjectChecker } from './registry.ts';

async function kindsOf(spec: ObjectChecker, history: History, known: string[]) {
  const result = await builtInChecker(spec, { known, threads: 0 }).check(history, budget({}));
  expect(result.checklist).toBeUndefined();
  return result.counterexamples?.map(({ shape }) => shape);
}

const staleList = [
  put('x', 1, { version: 'a' }),
  put('x', 2, { version: 'b' }),
  list({ entries: [{ key: 'x', value: 1, version: 'a' }] }),
  get('x', { value: 2, version: 'b' }),
];
const twoWinners = [update(3, 'b', { version: 'c' }), update(4, 'b', { version: 'd' })];

it('a kv is searched for an order behind a known stale read', async () => {
  const history = historyOf([...staleList, ...twoWinners]);
  expect(await kindsOf({ checker: 'kv' }, history, [])).toEqual(['stale-read']);
  expect(await kindsOf({ checker: 'kv' }, history, ['stale-read'])).toEqual(['other', 'stale-read']);
  expect(await kindsOf({ checker: 'kv' }, historyOf(staleList), ['stale-read'])).toEqual(['stale-read']);
});

it('a known violation of a kv guarantee does not hide another kind of violation of it', async () => {
  const staleGet = get('x', { value: 1, revision: 11 });
  const history = historyOf([put('x', 1, 11), put('x', 2, 13), staleGet, put('y', 3, 12)]);
  expect(await kindsOf({ checker: 'kv' }, history, [])).toEqual(['stale-read']);
  expect(await kindsOf({ checker: 'kv' }, history, ['stale-read'])).toContain('lost-write');
});

it('a known stale read of a kv does not hide a lost write', async () => {
  const old = get('x', { value: 1, version: 'a' });
  const history = historyOf([...staleList, old, put('y', 3, { version: 'c' }), old]);
  expect(await kindsOf({ checker: 'kv' }, history, ['stale-read'])).toEqual(['lost-write', 'stale-read']);
});

const answered = (process: number, f: string, value: number | number[]) => [
  invoke(process, f),
  ok(process, f, value),
];
const set = { checker: 'set', model: 'set' } as const;
const duplicate = [...done(0, 'add', 1), ...answered(1, 'read', [1, 1])];
const disagreement = [
  invoke(2, 'add', 2),
  invoke(3, 'add', 3),
  invoke(0, 'read'),
  invoke(1, 'read'),
  ok(0, 'read', [1, 2]),
  ok(1, 'read', [1, 3]),
  ok(2, 'add', 2),
  ok(3, 'add', 3),
];

it('a set is searched for an order behind a known duplicate', async () => {
  const history = scripted(...duplicate, ...disagreement);
  expect(await kindsOf(set, history, [])).toEqual(['appended-twice']);
  expect(await kindsOf(set, history, ['appended-twice'])).toEqual(['reads-disagree', 'appended-twice']);
  expect(await kindsOf(set, scripted(...duplicate), ['appended-twice'])).toEqual(['appended-twice']);
});

it('a known stale read of a set does not hide a lost element', async () => {
  const reads = [[], [1], [], []].flatMap((elements) => answered(1, 'read', elements));
  expect(await kindsOf(set, scripted(...done(0, 'add', 1), ...reads), ['stale-read'])).toContain(
    'lost-element',
  );
});

it('a queue is searched for an order behind a known duplicate', async () => {
  const dequeues = (...values: number[]) =>
    scripted(
      ...[1, 2, 3, 4].flatMap((value) => done(0, 'enqueue', value)),
      ...values.flatMap((value) => answered(1, 'dequeue', value)),
    );
  const queue = { checker: 'queue', model: 'queue' } as const;
  expect(await kindsOf(queue, dequeues(1, 1, 2, 3, 4), ['taken-twice'])).toEqual(['taken-twice']);
  expect(await kindsOf(queue, dequeues(3, 2, 1, 4, 4), ['taken-twice'])).toEqual([
    'out-of-order',
    'taken-twice',
  ]);
});

/** The conclusions about the rest of the history, for a budget that runs out at each of its polls in turn. */
async function conclusionsOf(checker: Checker, history: History): Promise<Set<string>> {
  const conclusions = new Set<string>();
  for (let allowed = 0; allowed < 100; allowed++) {
    let polls = 0;
    const limit: Budget = { giveUp: () => (polls++ < allowed ? undefined : 'time') };
    const { validity, counterexamples = [], checklist } = await checker.check(history, limit);
    if (validity !== 'invalid') continue;
    if (counterexamples.length > 1) conclusions.add('violation');
    else conclusions.add(checklist ? conclusionOf(withViolationsAccepted(checklist)) : 'valid');
  }
  return conclusions;
}

it.each<[ObjectChecker, string, History]>([
  [{ checker: 'kv' }, 'stale-read', historyOf([...staleList, ...twoWinners])],
  [set, 'appended-twice', scripted(...duplicate, ...disagreement)],
])('a search of %j that cannot finish is not shown', async (spec, kind, history) => {
  const checker = builtInChecker(spec, { known: [kind], threads: 0 });
  expect(await conclusionsOf(checker, history)).toEqual(new Set(['unknown', 'violation']));
});

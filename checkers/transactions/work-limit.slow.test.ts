// The budget is a fake clock that advances with each poll, and a poll stands for a fixed number of steps.

import { describe, expect, it } from 'vitest';
import type { Budget, Checker, CheckResult } from '../checker.ts';
import { keepsLevel } from '../consistency/keeps-level.ts';
import { History, type NewOp } from '../history/history.ts';
import type { Json } from '../json.ts';
import { transactional } from './transactional.ts';
import { formulaTransactions, pigeonholeFormula } from './version-orders/formula-transactions.fixture.ts';

async function checkWithin(
  checker: Checker,
  history: History,
  allowedPolls: number,
): Promise<{ readonly result: CheckResult; readonly polls: number }> {
  let polls = 0;
  const budget: Budget = { giveUp: () => (++polls > allowedPolls ? 'time' : undefined) };
  return { result: await checker.check(history, budget), polls };
}

type Call = Pick<NewOp, 'process' | 'f' | 'key' | 'value'>;

function inTurn(calls: readonly Call[]): History {
  return History.of(
    calls.flatMap(({ value, ...call }): NewOp[] => [
      { ...call, time: 0, type: 'invoke', ...(call.f !== 'read' && { value: value! }) },
      { ...call, time: 0, type: 'ok', value: value! },
    ]),
  );
}

const transaction = (process: number, ...value: Json[]): Call => ({ process, f: 'txn', value });

describe('transactions that need an exponential search', () => {
  const pigeons = formulaTransactions(pigeonholeFormula(8)).map((each, i) => transaction(i + 1, ...each));

  it('are unknown when the time runs out, and say how far the search got', async () => {
    const { result, polls } = await checkWithin(
      transactional({ consistency: 'serializable' }),
      inTurn(pigeons),
      50,
    );
    expect(result).toMatchObject({ validity: 'unknown', lacks: [{ of: 'time' }] });
    expect(result.summary).toMatch(/ran out of time after it had ordered about [\d,]+ of 2,232 transactions/);
    expect(polls).toBeLessThan(55);
  });

  it('get only a share for each level that was not requested', async () => {
    // These settle all levels but snapshot isolation.
    const writeSkew = [
      transaction(10_000, ['r', 'y', null], ['w', 'z', 1]),
      transaction(10_001, ['r', 'z', null], ['w', 'y', 1]),
    ];
    const staleRead = [transaction(0, ['w', 'x', 1]), transaction(0, ['r', 'x', null])];
    const { result, polls } = await checkWithin(
      transactional(),
      inTurn([...staleRead, ...writeSkew, ...pigeons]),
      Infinity,
    );
    expect(result).toMatchObject({
      validity: 'invalid',
      details: { levels: { 'snapshot-isolation': 'unknown' } },
    });
    expect(result.counterexamples).toHaveLength(2);
    expect(polls).toBeLessThan(800);
  });
});

const clients = 20;
const rounds = 8;

/** Each client reads what the one before wrote last. The last one then returns to the first value, so the proof needs them all. */
function relay(
  write: (process: number, value: number) => Call,
  read: (process: number, value: number) => Call,
): History {
  const turns = Array.from({ length: clients }, (_, client) => [
    ...(client === 0 ? [] : [read(client, client * rounds)]),
    ...Array.from({ length: rounds }, (_, i) => write(client, client * rounds + i + 1)),
  ]);
  return inTurn([...turns.flat(), read(clients, clients * rounds), read(clients, 1)]);
}

const onRegisters = relay(
  (process, value) => ({ process, f: 'write', value }),
  (process, value) => ({ process, f: 'read', value }),
);
const registerTransactions = relay(
  (process, value) => transaction(process, ['w', 'x', value]),
  (process, value) => transaction(process, ['r', 'x', value]),
);
const listTransactions = relay(
  (process, value) => transaction(process, ['append', 'x', value]),
  (process, length) => transaction(process, ['r', 'x', Array.from({ length }, (_, i) => i + 1)]),
);

it.each([
  ['sequential', keepsLevel('register', 'sequential'), onRegisters],
  ['causal', keepsLevel('register', 'causal'), onRegisters],
  ['monotonic reads', keepsLevel('register', 'monotonic-reads'), onRegisters],
  ['transactions on registers', transactional(), registerTransactions],
  ['transactions on lists', transactional(), listTransactions],
])('%s stops at any point of a violation and its explanation', async (_, checker, history) => {
  const unlimited = await checkWithin(checker, history, Infinity);
  expect(unlimited.result.validity).toBe('invalid');
  expect(unlimited.result.counterexamples?.[0]?.operations.length).toBeLessThanOrEqual(2 * clients + 2);
  const validities: string[] = [];
  for (const share of [0, 0.1, 0.3, 0.6, 0.9]) {
    const allowed = Math.floor(share * unlimited.polls);
    const { result, polls } = await checkWithin(checker, history, allowed);
    validities.push(result.validity);
    expect(polls - allowed).toBeLessThanOrEqual(5);
  }
  expect(validities.join(' ')).toMatch(/^(unknown )+(invalid )*invalid$/);
});

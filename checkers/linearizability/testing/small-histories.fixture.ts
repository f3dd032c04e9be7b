// Random small histories of registers from a seed, covering all cases that the searches distinguish.

import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { register } from '../../objects/register/register-model.ts';
import { randomHistory, randomNumbers } from './random-history.fixture.ts';

export const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 40_000_000);

export interface SmallHistory {
  readonly model: Model<unknown>;
  readonly operations: Operation[];
}

/**
 * Two to `maxOperations` operations by two to eight processes, usually with at most four different values.
 */
export function smallHistory(seed: number, maxOperations = 8): SmallHistory {
  const random = randomNumbers(seed ^ 0x5bd1e995);
  const withCas = random() < 0.8;
  const operations = randomHistory(seed, {
    operations: 2 + Math.floor(random() * (maxOperations - 1)),
    processes: 2 + Math.floor(random() * 7),
    ...(random() < 0.2 ? {} : { values: 1 + Math.floor(random() * 4) }),
    writes: 0.1 + random() * 0.6,
    cas: withCas ? random() * 0.5 : 0,
    crashed: random() < 0.4 ? 0 : random() * 0.4,
    wrong: random() < 0.25 ? 0 : random() * 0.6,
  });
  const initial = random() < 0.3 ? 1 : undefined;
  return { model: withCas ? casRegister(initial) : register(initial), operations };
}

/** An error with the seed, the problem and the operations. */
export function failure(seed: number, what: string, operations: readonly Operation[]): Error {
  const lines = operations.map(({ id, call, result, invokedAt, completedAt }) =>
    JSON.stringify([id, call.f, call.value ?? null, result ?? 'info', invokedAt, completedAt]),
  );
  return new Error(`seed ${seed}: ${what}\n${lines.join('\n')}`);
}

/** A copy of the model without `move`. */
export function withoutMoves<State>(model: Model<State>): Model<State> {
  const silent = { ...model };
  delete silent.move;
  return silent;
}

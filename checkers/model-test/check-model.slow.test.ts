// `checkModel` finds each kind of defect in a model that has it, and none in the built-in models.

import { describe, expect, it } from 'vitest';
import type { Call, Result } from '../history/operation.ts';
import { canonicalJson, type Json } from '../json.ts';
import { untilTold } from '../linearizability/any-state.ts';
import { Dice } from '../linearizability/testing/random-model-history.fixture.ts';
import { simulatedObjects } from '../linearizability/testing/simulated-objects.fixture.ts';
import { illegal, legal, type Model } from '../model.ts';
import { counter } from '../objects/counter/counter-model.ts';
import { map } from '../objects/map/map-model.ts';
import { casRegister } from '../objects/register/cas-register-model.ts';
import type { RegisterState } from '../objects/register/register-model.ts';
import { models } from '../objects/registry.ts';
import { assertModel, checkModel, type FindingKind, type ModelTrial } from './check-model.ts';

/** Calls and results of the simulated object with the model's name. */
function trialOf(name: string): ModelTrial {
  const dice = new Dice(7);
  const calls = new Map<string, Call>();
  for (let seed = 0; seed < 40; seed++) {
    const object = simulatedObjects[name]?.(new Dice(seed));
    if (object === undefined) throw new Error(`no object ${name}`);
    for (let i = 0; i < 6; i++) {
      const call = object.call(i % 3);
      if (calls.size < 20) calls.set(JSON.stringify(call), call);
    }
  }
  const answers = new Map(
    [...calls].map(([text, call]) => {
      const object = simulatedObjects[name]?.(dice);
      return [text, Array.from({ length: 6 }, () => object?.anyAnswer(call) ?? {})];
    }),
  );
  const results = (call: Call): Result[] => answers.get(JSON.stringify(call)) ?? [];
  return { calls: [...calls.values()], results };
}

describe('checkModel', () => {
  it.each(models)('finds no defect in the built-in model $name', ({ name, make }) => {
    expect(checkModel(make(), trialOf(name))).toEqual([]);
  });

  const trial = trialOf('cas-register');
  const register = casRegister();
  const broken = (change: Partial<Model<RegisterState>>): Model<unknown> => ({ ...register, ...change });
  let turn = 0;
  /** A queue that changes the list that it gets as an argument. */
  const mutating: Model<Json[]> = {
    name: 'queue',
    keyed: true,
    init: () => [],
    key: (state) => canonicalJson(state),
    describe: (state) => canonicalJson(state),
    isObserver: () => false,
    step(state, call, result) {
      if (call.f === 'enqueue') state.push(call.value as Json);
      else if (result !== undefined && result.value !== state[0]) return illegal(() => 'another is first');
      return legal(state);
    },
  };
  const wrong: [FindingKind, Model<unknown>, ModelTrial][] = [
    [
      'throws',
      broken({
        step: () => {
          throw new Error('no');
        },
      }),
      trial,
    ],
    [
      'not total',
      broken({
        step: (state, call, result) =>
          call.f === 'cas' && result === undefined && state !== 1
            ? illegal(() => 'no match')
            : register.step(state, call, result),
      }),
      trial,
    ],
    [
      'not deterministic',
      broken({
        step: (state, call, result) =>
          call.f === 'write' ? legal(turn++) : register.step(state, call, result),
      }),
      trial,
    ],
    ['changes its argument', mutating, trialOf('queue')],
    [
      'one key for different states',
      broken({ key: (state) => (state === 2 ? 1 : register.key(state)) }),
      trial,
    ],
    ['observer changes', broken({ isObserver: () => true }), trial],
    ['move disagrees', broken({ move: () => ({}) }), trial],
    [
      'parts overlap',
      {
        ...(map() as Model<unknown>),
        parts: (call) => (call.f === 'read' ? [(call.value as string[])[0] as string] : map().parts?.(call)),
      },
      {
        calls: [
          { f: 'write', value: { a: 1 } },
          { f: 'write', value: { b: 1 } },
          { f: 'read', value: ['a', 'b'] },
        ],
        results: () => [{ value: { a: 1 } }, { value: { b: 1 } }, { value: { a: 1, b: 1 } }],
      },
    ],
    [
      'any state refuses',
      {
        ...(counter() as Model<unknown>),
        // The result of an add is the value after it, not the one before.
        fromAnyState: () =>
          untilTold(counter(), (_, { value }) => (typeof value === 'number' ? { state: value } : undefined)),
      },
      trialOf('counter'),
    ],
    ['commutes wrongly', { ...(counter() as Model<unknown>), commutes: () => true }, trialOf('counter')],
  ];

  it.each(wrong)('finds a defect: %s', (kind, model, its) => {
    const kinds = checkModel(model, its).map((finding) => finding.kind);
    expect(kinds).toContain(kind);
    expect(() => assertModel(model, its)).toThrow(`the model ${model.name}: `);
  });

  it('gives the same result for the same seed, and rejects calls that the model refuses', () => {
    const bad = { ...register, move: () => ({}) };
    expect(checkModel(bad, { ...trial, seed: 5 })).toEqual(checkModel(bad, { ...trial, seed: 5 }));
    expect(() => checkModel(register, { calls: [{ f: 'push' }] })).toThrow('the model rejects {"f":"push"}');
    expect(() => checkModel(register, { calls: [] })).toThrow('no calls to try');
  });
});

import { describe, expect, it } from 'vitest';
import type { Call, Result } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { modelNamed, models } from '../registry.ts';
import { casRegister } from './cas-register-model.ts';
import { type RegisterState, register } from './register-model.ts';

const states: RegisterState[] = [undefined, null, 0, 1, 2, '1', [1], { a: 1 }];
const values: Json[] = [null, 0, 1, 2, '1'];
const calls: Call[] = [
  { f: 'read' },
  ...values.map((value) => ({ f: 'write', value })),
  ...values.flatMap((from) => values.map((to) => ({ f: 'cas', value: [from, to] }))),
];
const results: (Result | undefined)[] = [
  undefined,
  {},
  ...values.map((value) => ({ value })),
  { mismatch: true },
  ...values.map((value) => ({ value, mismatch: true as const })),
];

const registers = models.filter(({ make }) => make === register || make === casRegister);

describe.each(registers)('the model $name', ({ make }) => {
  const model = make();

  it('steps from every state with every call and every result without throwing', () => {
    const odd: Call[] = [{ f: 'cas' }, { f: 'cas', value: [1] }, { f: 'append', value: 3 }, { f: 'write' }];
    for (const state of states) {
      for (const call of [...calls, ...odd]) {
        for (const result of results) {
          const step = model.step(state, call, result);
          if (!step.ok) expect(step.why()).not.toBe('');
          if (result === undefined) expect(step.ok).toBe(true);
        }
      }
    }
  });

  it('never changes the state in a call that it declares to be an observer', () => {
    for (const state of states) {
      for (const call of calls) {
        for (const result of results) {
          if (!model.isObserver(call, result)) continue;
          const step = model.step(state, call, result);
          if (step.ok) expect(model.key(step.state)).toBe(model.key(state));
        }
      }
    }
  });

  it('has moves that agree with its steps', () => {
    for (const state of states) {
      for (const call of calls.filter(({ f }) => f !== 'cas' || make === casRegister)) {
        for (const result of results) {
          const step = model.step(state, call, result);
          const { needs, leaves } = model.move?.(call, result) ?? {};
          const fits = needs === undefined || model.key(needs.state) === model.key(state);
          const expected = fits && leaves !== undefined ? leaves.state : state;
          if (step.ok) {
            if (result !== undefined) expect(fits).toBe(true);
            expect(model.key(step.state)).toBe(model.key(expected));
          } else {
            expect(needs).toBeDefined();
          }
        }
      }
    }
  });

  it('gives equal states equal keys, and different states different keys', () => {
    expect(model.key({ a: 1, b: 2 })).toBe(model.key({ b: 2, a: 1 }));
    expect(model.key(-0)).toBe(model.key(0));
    expect(new Set(states.map((state) => model.key(state))).size).toBe(states.length);
  });

  it('is absent at first, which is different from null, or has the given initial value', () => {
    expect(model.step(model.init(), { f: 'read' }, {}).ok).toBe(true);
    expect(model.step(model.init(), { f: 'read' }, { value: null }).ok).toBe(false);
    expect(make(7).step(make(7).init(), { f: 'read' }, { value: 7 }).ok).toBe(true);
  });

  it('explains why it cannot check an unsupported call', () => {
    expect(model.refuses?.({ f: 'append', value: 1 })).toMatch(/supports only read/u);
    expect(model.refuses?.({ f: 'write' })).toBe('a write needs a value');
    expect(model.refuses?.({ f: 'read' })).toBeUndefined();
  });
});

it('a cas from a value to itself and a write of the current value are legal', () => {
  const model = casRegister();
  expect(model.step(1, { f: 'cas', value: [1, 1] }, {})).toEqual({ ok: true, state: 1 });
  expect(model.step(1, { f: 'write', value: 1 }, {})).toEqual({ ok: true, state: 1 });
});

it('a cas with a mismatch is checked as a read of the value that it found', () => {
  const model = casRegister();
  const cas = { f: 'cas', value: [1, 2] };
  expect(model.step(3, cas, { value: 3, mismatch: true })).toEqual({ ok: true, state: 3 });
  expect(model.step(undefined, cas, { mismatch: true })).toEqual({ ok: true, state: undefined });
  expect(model.step(4, cas, { value: 3, mismatch: true }).ok).toBe(false);
});

it('a cas with a mismatch is illegal if it found the expected value', () => {
  expect(casRegister().step(1, { f: 'cas', value: [1, 2] }, { value: 1, mismatch: true }).ok).toBe(false);
});

it('a crashed cas takes effect only if the value matches', () => {
  const model = casRegister();
  expect(model.step(1, { f: 'cas', value: [1, 2] }, undefined)).toEqual({ ok: true, state: 2 });
  expect(model.step(3, { f: 'cas', value: [1, 2] }, undefined)).toEqual({ ok: true, state: 3 });
});

it('values of different types are different: 3, "3" and [3]', () => {
  const model = register();
  expect(model.step(3, { f: 'read' }, { value: '3' }).ok).toBe(false);
  expect(model.step([3], { f: 'read' }, { value: [3] }).ok).toBe(true);
});

it('finds a model by its name', () => {
  expect(modelNamed('cas-register')?.make().name).toBe('cas-register');
  expect(modelNamed('casregister')).toBeUndefined();
});

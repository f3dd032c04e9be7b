import { expect, it } from 'vitest';
import { kvAppend } from './kv-append-model.ts';

const model = kvAppend();

it('steps from every state with every call and every result without throwing', () => {
  for (const state of ['', 'a', '"']) {
    for (const f of ['get', 'put', 'append', 'cas']) {
      for (const value of [undefined, null, 'x', 3]) {
        for (const result of [undefined, {}, { value: 'a' }]) {
          const call = { f, ...(value === undefined ? {} : { value }) };
          const step = model.step(state, call, result);
          if (!step.ok) expect(step.why()).not.toBe('');
          if (result === undefined) expect(step.ok).toBe(true);
          if (model.isObserver(call, result) && step.ok) expect(step.state).toBe(state);
        }
      }
    }
  }
});

it('appends to the current string, and reads exactly that string', () => {
  expect(model.step('', { f: 'append', value: 'x' }, {})).toEqual({ ok: true, state: 'x' });
  expect(model.step('x', { f: 'append', value: 'y' }, undefined)).toEqual({ ok: true, state: 'xy' });
  expect(model.step('xy', { f: 'put', value: 'z' }, {})).toEqual({ ok: true, state: 'z' });
  expect(model.step('xy', { f: 'get' }, { value: 'xy' }).ok).toBe(true);
  expect(model.step('xy', { f: 'get' }, { value: 'x' }).ok).toBe(false);
  expect(model.step(model.init(), { f: 'get' }, { value: '' }).ok).toBe(true);
  expect(kvAppend('a').step('a', { f: 'get' }, { value: 'a' }).ok).toBe(true);
});

it('only starts from a string', () => {
  expect(() => kvAppend(3)).toThrow('a kv-append cannot start from 3; expected a string');
});

it('explains why it cannot check a call', () => {
  expect(model.refuses?.({ f: 'cas', value: [1, 2] })).toBe('a cas needs two strings [from, to]');
  expect(model.refuses?.({ f: 'cas', value: [null, 'a'] })).toBeUndefined();
  expect(model.refuses?.({ f: 'pop' })).toBe('a kv-append supports only get, put, append and cas');
  expect(model.refuses?.({ f: 'append', value: 3 })).toBe('an append needs a string');
  expect(model.refuses?.({ f: 'put' })).toBe('a put needs a string');
  expect(model.refuses?.({ f: 'get' })).toBeUndefined();
});

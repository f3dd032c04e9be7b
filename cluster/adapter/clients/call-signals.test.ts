import { expect, test } from 'vitest';
import { CallSignals } from './call-signals.ts';

test('a signal is used again until a call leaves a listener on it, and for a limited number of calls', () => {
  const signals = new CallSignals();
  const { signal } = new AbortController();
  const first = signals.next(signal);
  expect(signals.next(signal)).toBe(first);
  first.addEventListener('abort', () => {});
  const second = signals.next(signal);
  expect(second).not.toBe(first);
  const more = Array.from({ length: 1_000 }, () => signals.next(signal));
  expect(more[0]).toBe(second);
  expect(new Set(more).size).toBeGreaterThan(5);
});

test('the signal of the current call follows that of its caller, also of another one', () => {
  const signals = new CallSignals();
  const [one, other] = [new AbortController(), new AbortController()];
  signals.next(one.signal);
  const current = signals.next(other.signal);
  one.abort();
  expect(current.aborted).toBe(false);
  const reason = new Error('too late');
  other.abort(reason);
  expect(current.reason).toBe(reason);
  expect(() => signals.next(other.signal)).toThrow(reason);
  expect(signals.next(new AbortController().signal).aborted).toBe(false);
});

test('nothing listens to the caller after the end', () => {
  const signals = new CallSignals();
  const caller = new AbortController();
  const last = signals.next(caller.signal);
  signals[Symbol.dispose]();
  caller.abort();
  expect(last.aborted).toBe(false);
});

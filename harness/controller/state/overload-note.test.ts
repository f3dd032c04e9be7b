import { expect, it } from 'vitest';
import { overload, overloadNote, stallNote } from './overload-note.ts';

it('reports the load and what to reduce, only if the machine is overloaded', () => {
  expect(overloadNote(overload(36.4, 2))).toMatch(
    /^this machine is overloaded \(load 36 on 2 CPUs\), .*fewer --nodes/,
  );
  expect(overloadNote(overload(4, 1))).toMatch(/load 4 on 1 CPU\)/);
  expect(overloadNote(overload(7.9, 2))).toBeUndefined();
  // Windows has no load.
  expect(overloadNote(overload(0, 2))).toBeUndefined();
});

it.each([
  [{ message: 'cannot write the history: ENOSPC' }, false],
  [{ message: 'n1 did not start', log: ['write wal: No space left on device'] }, false],
  [{ message: 'n1 did not start', log: ['waiting for peers'] }, true],
])('suspects the load after %j: %s', (problem, isSuspected) => {
  expect(overloadNote(overload(36, 2), [{ stage: 'environment', ...problem }]) !== undefined).toBe(
    isSuspected,
  );
});

it('names a stall that is long enough to cause a timeout', () => {
  expect(stallNote(10_020)).toMatch(/^the harness stalled for 10 s, which may be the cause/);
  expect(stallNote(400)).toBeUndefined();
});

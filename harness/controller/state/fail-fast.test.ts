import { expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import type { Model } from '../../../checkers/model.ts';
import { register } from '../../../checkers/objects/register/register-model.ts';
import { OnlineChecker } from '../../../checkers/online/online-checker.ts';
import { failFast as endAtViolation, type FailFast } from './fail-fast.ts';

const ops = (...pairs: readonly [f: string, value: number | undefined][]): Op[] =>
  pairs.flatMap(([f, value], i): Op[] => {
    const both = { process: 0, f, key: 'a' };
    const withValue = value === undefined ? both : { ...both, value };
    return [
      { ...(f === 'read' ? both : withValue), type: 'invoke', index: 2 * i, time: 2 * i },
      { ...withValue, type: 'ok', index: 2 * i + 1, time: 2 * i + 1 },
    ];
  });

function watched(model: Model<unknown>, history: readonly Op[]): { failFast: FailFast; notes: string[] } {
  const notes: string[] = [];
  const failFast = endAtViolation(new OnlineChecker(model), (text) => notes.push(text));
  for (const op of history) failFast.watch(op);
  return { failFast, notes };
}

it('ends the run at the first violation, with one note', () => {
  const stale = ops(['write', 1], ['write', 2], ['read', 1]);
  expect(watched(register(), stale.slice(0, -1)).failFast.signal.aborted).toBe(false);
  const { failFast, notes } = watched(register(), [...stale, ...stale]);
  expect(failFast.signal.aborted).toBe(true);
  expect(failFast.found()).toContain('stale read on key a: process 0 read 1 and missed the write of 2');
  expect(notes).toEqual([`--fail-fast is stopping the run: ${failFast.found()}`]);
});

it('continues a run that it cannot check, with one note', () => {
  const { failFast, notes } = watched(register(), ops(['append', 1], ['append', 2]));
  expect(failFast.signal.aborted).toBe(false);
  expect(notes).toHaveLength(1);
  expect(notes[0]).toContain('cannot be checked');
});

it('continues the run if its checker fails', () => {
  const broken = {
    ...register(),
    step: () => {
      throw new Error('no step today');
    },
  };
  const { failFast, notes } = watched(
    { ...broken, init: () => undefined, move: undefined } as never,
    ops(['write', 1]),
  );
  expect(failFast.signal.aborted).toBe(false);
  expect(notes).toEqual(['--fail-fast stopped working: step threw for write: no step today']);
});

import { describe, expect, it } from 'vitest';
import * as fc from '../../../checkers/fast-check.fixture.ts';
import { maxResultSize, type RegisterCommand } from './command.ts';
import { maxSessions, sessionWindow } from './sessions.ts';
import { decodeSnapshot, encodeSnapshot } from './snapshot.ts';
import { type CommandResult, StateMachine } from './state-machine.ts';

function opened(machine: StateMachine, idleMs = 1_000, atMs = 0): number {
  const result = machine.apply({ op: 'open-session', atMs, idleMs });
  if (result.kind !== 'session-opened') throw new Error(result.kind);
  return result.session;
}

const addOne: RegisterCommand = { op: 'add', key: 'a', amount: 1 };

function once(
  machine: StateMachine,
  session: number,
  sequence: number,
  command = addOne,
  atMs = 0,
): CommandResult {
  return machine.apply({ op: 'once', atMs, session, sequence, command, keep: maxResultSize });
}

describe('a session', () => {
  it('executes a command once and repeats its first result', () => {
    const machine = new StateMachine();
    const session = opened(machine);
    expect(once(machine, session, 1)).toEqual({ kind: 'added', value: 1 });
    expect(once(machine, session, 2)).toEqual({ kind: 'added', value: 2 });
    expect(once(machine, session, 1)).toEqual({ kind: 'added', value: 1 });
    expect(machine.registers.read('a')).toEqual({ value: 2 });
  });

  it('does not keep large results, and does not execute their commands again, also after a snapshot', () => {
    const machine = new StateMachine();
    const session = opened(machine);
    const found = { value: 'x'.repeat(maxResultSize) };
    machine.apply({ op: 'write', key: 'a', value: found.value });
    machine.apply({ op: 'write', key: 'b', value: 'x' });
    const swap = (key: string): RegisterCommand => ({ op: 'cas', key, from: 1, to: 2 });
    expect(once(machine, session, 1, swap('a'))).toEqual({ kind: 'mismatch', found });
    expect(once(machine, session, 2, swap('b'))).toEqual({ kind: 'mismatch', found: { value: 'x' } });
    machine.apply({ op: 'write', key: 'a', value: 1 });
    for (const each of [machine, decodeSnapshot([...encodeSnapshot(machine)].join(''))]) {
      expect(once(each, session, 1, swap('a'))).toEqual({ kind: 'result-not-kept', sequence: 1 });
      expect(once(each, session, 2, swap('b'))).toEqual({ kind: 'mismatch', found: { value: 'x' } });
      expect(once(each, session, 1, swap('c'))).toEqual({ kind: 'reused-sequence', sequence: 1 });
      expect(each.registers.read('a')).toEqual({ value: 1 });
    }
  });

  it('keeps all results of log entries without a size limit', () => {
    const machine = new StateMachine();
    const session = opened(machine);
    const value = 'x'.repeat(2 * maxResultSize);
    machine.apply({ op: 'write', key: 'a', value });
    const command: RegisterCommand = { op: 'cas', key: 'a', from: 1, to: 2 };
    const old = { op: 'once', atMs: 0, session, sequence: 1, command } as const;
    expect(machine.apply(old)).toEqual({ kind: 'mismatch', found: { value } });
    // The client repeats the command to a leader of a later version.
    expect(once(machine, session, 1, command)).toEqual({ kind: 'mismatch', found: { value } });
  });

  it('recognizes a repeated append with another limit', () => {
    const machine = new StateMachine();
    const session = opened(machine);
    const append = { op: 'append', key: 'a', value: 1 } as const;
    expect(once(machine, session, 1, append)).toEqual({ kind: 'appended', length: 1 });
    expect(once(machine, session, 1, { ...append, limit: 1 })).toEqual({ kind: 'appended', length: 1 });
  });

  it('keeps results by session and sequence number', () => {
    const machine = new StateMachine();
    const [one, other] = [opened(machine), opened(machine)];
    expect(one).not.toBe(other);
    once(machine, one, 1);
    expect(once(machine, other, 1)).toEqual({ kind: 'added', value: 2 });
    expect(once(machine, one, 2)).toEqual({ kind: 'added', value: 3 });
  });

  it('accepts sequence numbers in any order within the window', () => {
    const machine = new StateMachine();
    const session = opened(machine);
    once(machine, session, sessionWindow);
    expect(once(machine, session, 1)).toEqual({ kind: 'added', value: 2 });
    once(machine, session, sessionWindow + 1);
    expect(once(machine, session, 1)).toEqual({ kind: 'forgotten-sequence', sequence: 1, least: 2 });
    expect(machine.registers.read('a')).toEqual({ value: 3 });
  });

  it('refuses a sequence number that was used for another command', () => {
    const machine = new StateMachine();
    const session = opened(machine);
    once(machine, session, 1);
    expect(once(machine, session, 1, { ...addOne, amount: 2 })).toEqual({
      kind: 'reused-sequence',
      sequence: 1,
    });
    expect(machine.registers.read('a')).toEqual({ value: 1 });
  });

  it('executes nothing after it was closed or has expired', () => {
    const machine = new StateMachine();
    const session = opened(machine, 100);
    expect(once(machine, 7, 1)).toEqual({ kind: 'unknown-session', session: 7 });
    expect(once(machine, session, 1, addOne, 100)).toEqual({ kind: 'added', value: 1 });
    expect(once(machine, session, 2, addOne, 200)).toEqual({ kind: 'added', value: 2 });
    for (const sequence of [2, 3]) {
      expect(once(machine, session, sequence, addOne, 301)).toEqual({ kind: 'unknown-session', session });
    }
    const closed = opened(machine);
    expect(machine.apply({ op: 'close-session', atMs: 0, session: closed })).toEqual({
      kind: 'session-closed',
    });
    expect(once(machine, closed, 1).kind).toBe('unknown-session');
    expect(machine.apply({ op: 'close-session', atMs: 0, session: closed }).kind).toBe('unknown-session');
    expect(machine.registers.read('a')).toEqual({ value: 2 });
  });

  it('expires by the latest timestamp in the log', () => {
    const machine = new StateMachine();
    const early = opened(machine, 100, 1_000);
    // The leader's clock is behind, so log time does not change.
    expect(once(machine, early, 1, addOne, 3)).toEqual({ kind: 'added', value: 1 });
    const other = opened(machine, 1_000, 1_050);
    once(machine, other, 1, addOne, 1_101);
    expect(once(machine, early, 2, addOne, 1_000).kind).toBe('unknown-session');
  });

  it('is last used at log time, not at an older timestamp', () => {
    const machine = new StateMachine();
    const session = opened(machine, 100, 1_000);
    once(machine, session, 1, addOne, 3);
    expect(machine.sessions.clock.logTimeMs).toBe(1_000);
    expect(once(machine, session, 2, addOne, 1_100)).toEqual({ kind: 'added', value: 2 });
    expect(once(machine, session, 3, addOne, 1_201).kind).toBe('unknown-session');
  });

  it('is evicted if it is the least recently used of too many', () => {
    const machine = new StateMachine();
    const sessions = Array.from({ length: maxSessions }, () => opened(machine));
    const [first = 0, second = 0] = sessions;
    once(machine, first, 1);
    opened(machine);
    expect(once(machine, second, 1).kind).toBe('unknown-session');
    expect(once(machine, first, 2).kind).toBe('added');
    expect(machine.sessions.size).toBe(maxSessions);
  });

  it('executes each command exactly once under random retries', async () => {
    const arrivals = fc.array(fc.integer({ min: 1, max: sessionWindow }), { minLength: 1, maxLength: 200 });
    await fc.assert(
      fc.property(arrivals, (sequences) => {
        const machine = new StateMachine();
        const session = opened(machine);
        const resultBySequence = new Map<number, unknown>();
        for (const sequence of sequences) {
          const result = once(machine, session, sequence, { op: 'append', key: 'a', value: sequence });
          if (resultBySequence.has(sequence)) expect(result).toEqual(resultBySequence.get(sequence));
          resultBySequence.set(sequence, result);
        }
        expect(machine.registers.read('a')).toEqual({ value: [...new Set(sequences)] });
      }),
    );
  });
});

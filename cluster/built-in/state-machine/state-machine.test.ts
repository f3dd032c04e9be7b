import { describe, expect, it } from 'vitest';
import * as fc from '../../../checkers/fast-check.fixture.ts';
import { type Command, decodeCommand, encodeCommand, maxListSize } from './command.ts';
import { Digest } from './digest.ts';
import { randomCommands } from './random-commands.fixture.ts';
import { decodeSnapshot, encodeSnapshot } from './snapshot.ts';
import { StateMachine } from './state-machine.ts';

function text(machine: StateMachine): string {
  return [...encodeSnapshot(machine, 3)].join('');
}

function applied(commands: readonly Command[], machine = new StateMachine()): StateMachine {
  for (const command of commands) machine.apply(command);
  return machine;
}

describe('the state machine', () => {
  it('gives the same results and state for the same commands', async () => {
    await fc.assert(
      fc.property(randomCommands, (commands) => {
        const [one, other] = [new StateMachine(), new StateMachine()];
        for (const command of commands) {
          expect(other.apply(decodeCommand(encodeCommand(command)))).toEqual(one.apply(command));
        }
        expect(other.hash()).toBe(one.hash());
        expect(text(other)).toBe(text(one));
      }),
    );
  });

  it('continues from a snapshot as if it had not been restarted', async () => {
    await fc.assert(
      fc.property(randomCommands, fc.nat(60), (commands, cut) => {
        const straight = applied(commands.slice(0, cut));
        const restored = decodeSnapshot(text(straight));
        expect(restored.hash()).toBe(straight.hash());
        for (const command of commands.slice(cut)) {
          expect(restored.apply(command)).toEqual(straight.apply(command));
        }
        expect(text(restored)).toBe(text(straight));
      }),
    );
  });

  it('has a hash that does not depend on earlier calls of hash', async () => {
    await fc.assert(
      fc.property(fc.array(randomCommands, { maxLength: 6 }), (parts) => {
        const asked = new StateMachine();
        const hashes = parts.map((part) => applied(part, asked).hash());
        const fresh = parts.map((_, i) => applied(parts.slice(0, i + 1).flat()).hash());
        expect(hashes).toEqual(fresh);
        expect(decodeSnapshot(text(asked)).hash()).toBe(asked.hash());
      }),
    );
  });

  it('has another hash if the values of two registers are exchanged', () => {
    const [one, other] = [
      [1, 2],
      [2, 1],
    ].map(([a = 0, b = 0]) =>
      applied([
        { op: 'write', key: 'a', value: a },
        { op: 'write', key: 'b', value: b },
      ]).hash(),
    );
    expect(one).not.toBe(other);
  });

  it('has another hash if a session differs', () => {
    const open: Command = { op: 'open-session', atMs: 1, idleMs: 10 };
    const use: Command = {
      op: 'once',
      atMs: 1,
      session: 1,
      sequence: 1,
      command: { op: 'add', key: 'a', amount: 0 },
    };
    const plain: Command = { op: 'add', key: 'a', amount: 0 };
    const hashes = [
      [],
      [open],
      [open, open],
      [open, use],
      [open, plain],
      [plain],
      [{ ...open, atMs: 2 }],
    ].map((commands) => applied(commands).hash());
    expect(new Set(hashes).size).toBe(hashes.length);
  });
});

describe('a snapshot', () => {
  it('contains the state at the time of the call', () => {
    const machine = applied([{ op: 'append', key: 'a', value: 1 }]);
    const before = text(machine);
    const pieces = encodeSnapshot(machine);
    machine.apply({ op: 'append', key: 'a', value: 2 });
    machine.apply({ op: 'open-session', atMs: 1, idleMs: 1 });
    expect([...pieces].join('')).toBe(before);
  });

  it('keeps the encoding of stored snapshots', () => {
    const machine = applied([
      { op: 'open-session', atMs: 5, idleMs: 100 },
      { op: 'once', atMs: 6, session: 1, sequence: 4, command: { op: 'write', key: 'x', value: [1] } },
    ]);
    expect(text(machine)).toBe(
      '{"logTimeMs":6,"nextSession":2,"registerVersion":0,"registers":1,"sessions":1,"version":3}\n' +
        '[1,100,6,4,[[4,"7fefd7e41259100e",{"kind":"written"}]]]\n' +
        '["x",[1]]\n' +
        '{"digest":"349b8064bdbd3cf3"}\n',
    );
  });

  it.each([1, 2])('of version %i can be read', (version) => {
    const machine = applied([
      { op: 'open-session', atMs: 5, idleMs: 100 },
      { op: 'write', key: 'x', value: 1 },
    ]);
    const lines = text(machine).split('\n').slice(0, -2);
    const former = `${lines
      .join('\n')
      .replace(/"registerVersion":0,|"version":3/g, (found) =>
        found.startsWith('"v') ? `"version":${version}` : '',
      )}\n`;
    const restored = decodeSnapshot(`${former}{"digest":"${new Digest().add(former).hex}"}\n`);
    expect(restored.hash()).toBe(machine.hash());
  });

  it('is refused if any byte is changed, missing or added', async () => {
    const whole = text(
      applied([
        { op: 'write', key: 'a', value: 'some value' },
        { op: 'open-session', atMs: 5, idleMs: 100 },
      ]),
    );
    // The digest itself follows, which JSON can spell in several ways.
    const digested = whole.lastIndexOf('{');
    await fc.assert(
      fc.property(fc.nat(digested - 1), fc.string({ maxLength: 2 }), (at, put) => {
        fc.pre(whole[at] !== put);
        expect(() => decodeSnapshot(whole.slice(0, at) + put + whole.slice(at + 1))).toThrow(TypeError);
      }),
    );
    for (const wrong of ['', '\n', '{}', 'null', '{"digest":"x"}\n', `${whole}\n`, whole.slice(0, -3)]) {
      expect(() => decodeSnapshot(wrong), JSON.stringify(wrong)).toThrow('not a snapshot, or a corrupt one');
    }
  });

  it('of a later version is refused with its version', () => {
    const [head = ''] = text(new StateMachine()).split('\n');
    const later = `${head.replace('"version":3', '"version":4')}\n`;
    expect(() => decodeSnapshot(`${later}{"digest":"${new Digest().add(later).hex}"}\n`)).toThrow(
      'unsupported snapshot version 4; supported versions are 1 to 3',
    );
  });
});

describe('lists and integers', () => {
  const machine = new StateMachine();
  it('start empty and at 0', () => {
    expect(machine.apply({ op: 'append', key: 'l', value: [1] })).toEqual({ kind: 'appended', length: 1 });
    expect(machine.apply({ op: 'append', key: 'l', value: 2 })).toEqual({ kind: 'appended', length: 2 });
    expect(machine.registers.read('l')).toEqual({ value: [[1], 2] });
    expect(machine.apply({ op: 'add', key: 'i', amount: 3 })).toEqual({ kind: 'added', value: 3 });
    expect(machine.apply({ op: 'add', key: 'i', amount: -5 })).toEqual({ kind: 'added', value: -2 });
  });

  it('lists are refused above the size limit, also after a snapshot', () => {
    const value = 'x'.repeat(60_000);
    const limit = maxListSize;
    const append: Command = { op: 'append', key: 'l', value, limit };
    const large = new StateMachine();
    const results = Array.from({ length: 20 }, () => large.apply(append).kind);
    const fitting = Math.floor((maxListSize - 1) / (value.length + 3));
    expect(results).toEqual(results.map((_, i) => (i < fitting ? 'appended' : 'list-full')));
    const [straight, restored] = [large, decodeSnapshot(text(large))];
    const rest = maxListSize - JSON.stringify(large.registers.read('l').value).length - 3;
    for (const [length, kind] of [
      [rest + 1, 'list-full'],
      [rest, 'appended'],
      [0, 'list-full'],
    ] as const) {
      const next: Command = { op: 'append', key: 'l', value: 'y'.repeat(length), limit };
      expect(restored.apply(next)).toMatchObject({ kind });
      expect(straight.apply(next)).toMatchObject({ kind });
    }
    expect(restored.hash()).toBe(straight.hash());
    expect(straight.apply(append)).toEqual({ kind: 'list-full', length: fitting + 1, limit });
    large.apply({ op: 'write', key: 'l', value: [] });
    expect(large.apply(append)).toEqual({ kind: 'appended', length: 1 });
  });

  it('log entries without a limit are replayed without one', () => {
    const value = 'x'.repeat(maxListSize);
    const old: Command = { op: 'append', key: 'l', value };
    const commands = [old, old, { ...old, value: 1, limit: maxListSize }];
    const replayed = new StateMachine();
    const results = commands.map((command) => replayed.apply(decodeCommand(encodeCommand(command))));
    expect(results).toEqual([
      { kind: 'appended', length: 1 },
      { kind: 'appended', length: 2 },
      { kind: 'list-full', length: 2, limit: maxListSize },
    ]);
    // A node that starts from an old snapshot has the same state.
    const taken = decodeSnapshot(text(applied([old, old])));
    expect(taken.apply({ ...old, value: 1, limit: maxListSize })).toEqual(results[2]);
    expect(taken.hash()).toBe(replayed.hash());
  });

  it('refuse other types and unsafe integers', () => {
    const before = machine.hash();
    expect(machine.apply({ op: 'add', key: 'l', amount: 1 })).toEqual({
      kind: 'no-integer',
      found: { value: [[1], 2] },
    });
    expect(machine.apply({ op: 'append', key: 'i', value: 1 })).toEqual({
      kind: 'no-list',
      found: { value: -2 },
    });
    for (const amount of [Number.MAX_SAFE_INTEGER, Number.MIN_SAFE_INTEGER]) {
      const far = applied([{ op: 'add', key: 'i', amount }]);
      expect(far.apply({ op: 'add', key: 'i', amount: Math.sign(amount) })).toEqual({
        kind: 'no-integer',
        found: { value: amount },
      });
    }
    expect(machine.hash()).toBe(before);
  });
});

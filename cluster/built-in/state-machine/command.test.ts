import { describe, expect, it } from 'vitest';
import * as fc from '../../../checkers/fast-check.fixture.ts';
import { canonicalJson, type Json } from '../../../checkers/json.ts';
import { type Command, decodeCommand, encodeCommand } from './command.ts';
import { randomCommand } from './random-commands.fixture.ts';

describe('encodeCommand and decodeCommand', () => {
  it('restore every command', async () => {
    await fc.assert(
      fc.property(randomCommand, (original) => {
        const text = encodeCommand(original);
        expect(text).toBe(canonicalJson(original as unknown as Json));
        expect(encodeCommand(decodeCommand(text))).toBe(text);
        expect(decodeCommand(text).op).toBe(original.op);
      }),
    );
  });

  it('keep the encoding of stored logs', () => {
    expect(encodeCommand({ op: 'write', key: 'x', value: { b: 1, a: null } })).toBe(
      '{"key":"x","op":"write","value":{"a":null,"b":1}}',
    );
    expect(encodeCommand({ op: 'cas', key: 'x', from: null, to: [2] })).toBe(
      '{"from":null,"key":"x","op":"cas","to":[2]}',
    );
    const once: Command = {
      op: 'once',
      atMs: 5,
      session: 3,
      sequence: 1,
      command: { op: 'add', key: 'x', amount: -2 },
    };
    expect(encodeCommand(once)).toBe(
      '{"atMs":5,"command":{"amount":-2,"key":"x","op":"add"},"op":"once","sequence":1,"session":3}',
    );
  });

  it('are independent of the order of members', () => {
    expect(encodeCommand({ op: 'write', key: 'x', value: { a: 1, b: 2 } })).toBe(
      encodeCommand({ op: 'write', key: 'x', value: { b: 2, a: 1 } }),
    );
  });

  it('keep a member named __proto__', () => {
    const value = JSON.parse('{"__proto__":{"a":1}}') as Json;
    expect(encodeCommand(decodeCommand(encodeCommand({ op: 'write', key: '__proto__', value })))).toContain(
      '"value":{"__proto__":{"a":1}}',
    );
  });

  it('refuse values that JSON cannot represent', () => {
    expect(() => encodeCommand({ op: 'write', key: 'x', value: Number.NaN })).toThrow(TypeError);
  });

  it.each([
    '',
    '{',
    'null',
    '[]',
    '"write"',
    '{}',
    '{"op":"write","key":"x"}',
    '{"op":"write","key":3,"value":1}',
    '{"op":"cas","key":"x","from":1}',
    '{"op":"cas","key":"x","to":1}',
    '{"op":"delete","key":"x","value":1}',
    '{"op":"add","key":"x","amount":1.5}',
    '{"op":"append","key":"x"}',
    '{"op":"txn","if":[],"then":[]}',
    '{"op":"txn","if":[{"key":"x"}],"then":[],"else":[]}',
    '{"op":"txn","if":[],"then":[{"op":"cas","key":"x","from":1,"to":2}],"else":[]}',
    '{"op":"append","key":"x","value":1,"limit":-1}',
    '{"op":"once","atMs":1,"session":1,"sequence":1,"command":{"op":"add","key":"x","amount":1},"keep":"1"}',
    '{"op":"open-session","idleMs":1}',
    '{"op":"open-session","atMs":-1,"idleMs":1}',
    '{"op":"once","atMs":1,"session":1,"sequence":1,"command":{"op":"open-session","atMs":1,"idleMs":1}}',
  ])('refuse %j', (text) => {
    expect(() => decodeCommand(text)).toThrow(/^not a register command: "/);
  });

  it('shorten long invalid texts in the error', () => {
    expect(() => decodeCommand('x'.repeat(5000))).toThrow(/^.{20,130}$/);
  });
});

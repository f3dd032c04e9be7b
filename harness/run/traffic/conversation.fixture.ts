// The properties that every decoder must have, for a conversation that a real encoder has produced.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ConnectionReader } from './connection-reader.ts';
import type { Found } from './payload.ts';
import type { Project, Side } from './protocol.ts';
import { protocols } from './protocols/table.ts';

/** What each side of one connection sent, in order. */
export type Conversation = readonly (readonly [Side, Buffer])[];

export type FoundOnSide = Found & { readonly side: Side };

const noProject: Project = { directories: [] };

export function readConversation(conversation: Conversation, project = noProject): FoundOnSide[] {
  const reader = new ConnectionReader(protocols, project);
  return conversation.flatMap(([side, bytes]) =>
    reader.push(side, bytes).map((found) => ({ side, ...found })),
  );
}

/** Cuts each turn into chunks, whose sizes repeat. */
export function inChunks(conversation: Conversation, sizes: readonly number[]): Conversation {
  const chunks: [Side, Buffer][] = [];
  for (const [side, bytes] of conversation) {
    for (let at = 0; at < bytes.length; ) {
      const size = sizes[chunks.length % sizes.length] ?? 1;
      chunks.push([side, bytes.subarray(at, at + size)]);
      at += size;
    }
  }
  return chunks;
}

/** Declares the tests. The conversation must be readable throughout. */
export function testDecoderProperties(conversationOf: () => Conversation, project = noProject): void {
  const options = { seed: 1, numRuns: 40 };

  test('any split into chunks gives the same messages', () => {
    const conversation = conversationOf();
    const whole = readConversation(conversation, project);
    expect(whole.length).toBeGreaterThan(0);
    expect(whole.filter(({ payload }) => payload.json === undefined)).toEqual([]);
    const sizes = fc.array(fc.integer({ min: 1, max: 200 }), { minLength: 1 });
    fc.assert(
      fc.property(sizes, (each) => {
        expect(readConversation(inChunks(conversation, each), project)).toEqual(whole);
      }),
      { ...options, examples: [[[1]]] },
    );
  });

  test('each message is found as soon as its last byte is sent', () => {
    const reader = new ConnectionReader(protocols, project);
    const sent = { caller: 0, callee: 0 };
    for (const [side, byte] of inChunks(conversationOf(), [1])) {
      sent[side]++;
      for (const { end } of reader.push(side, byte)) expect(end).toBe(sent[side]);
    }
  });

  test('damage costs no earlier message, and endless noise after it ends as unread', () => {
    const conversation = conversationOf();
    const noise = fc.uint8Array({ minLength: 1, maxLength: 64 });
    fc.assert(
      fc.property(fc.nat(conversation.length - 1), fc.nat(), noise, (turn, offset, damage) => {
        const [side, bytes] = conversation[turn] as Conversation[number];
        const intact: Conversation = [
          ...conversation.slice(0, turn),
          [side, bytes.subarray(0, offset % bytes.length)],
        ];
        const before = readConversation(intact, project);
        const reader = new ConnectionReader(protocols, project);
        const found = intact.slice(0, -1).flatMap(([each, chunk]) => reader.push(each, chunk));
        found.push(...reader.push(side, Buffer.concat([bytes.subarray(0, offset % bytes.length), damage])));
        expect(before).toMatchObject(found.slice(0, before.length));
        expect(endsUnread(reader, side)).toBe(true);
      }),
      options,
    );
  });
}

const filler = Buffer.alloc(1 << 20, 0xff);

/** Within four times the limit for one message. */
function endsUnread(reader: ConnectionReader, side: Side): boolean {
  for (let count = 0; count < 64; count++)
    if (reader.push(side, filler).some(({ payload }) => payload.json === undefined)) return true;
  return false;
}

// The properties that every decoder must have, for a conversation that a real encoder has produced.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ConnectionReader } from './connection-reader.ts';
import type { Found } from './payload.ts';
import type { Project, Side } from './protocol.ts';
import { protocols } from './protocols/table.ts';

/** What each side of one connection sent, in order. */
export type Conversation = readonly Turn[];
type Turn = readonly [Side, Buffer];

export type FoundOnSide = Found & { readonly side: Side };

const noProject: Project = { directories: [] };

/** Without framing, which has the bytes after a message only if they are in its chunk. */
export function readConversation(conversation: Conversation, project = noProject): FoundOnSide[] {
  const reader = new ConnectionReader(protocols, project);
  return conversation.flatMap(([side, bytes]) =>
    reader.push(side, bytes).map((found) => {
      const { framing: _, ...payload } = found.payload;
      return { side, ...found, payload };
    }),
  );
}

/** Cuts each turn into chunks, whose sizes repeat. */
export function inChunks(conversation: Conversation, sizes: readonly number[]): Conversation {
  const chunks: [Side, Buffer][] = [];
  for (const [side, bytes] of conversation) {
    for (let at = 0; at < bytes.length;) {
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

  test('any split into chunks gives the same messages', async () => {
    const conversation = conversationOf();
    const whole = readConversation(conversation, project);
    expect(whole.length).toBeGreaterThan(0);
    expect(whole.filter(({ payload }) => payload.json === undefined)).toEqual([]);
    const sizes = fc.array(fc.integer({ min: 1, max: 200 }), { minLength: 1 });
    await fc.assert(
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

  const damages = fc.tuple(fc.nat(), fc.nat(), fc.uint8Array({ minLength: 1, maxLength: 64 }));

  test('damage costs no earlier message', async () => {
    await fc.assert(
      fc.property(damages, ([turn, offset, noise]) => {
        const intact = cutOff(conversationOf(), turn, offset);
        const before = readConversation(intact, project);
        expect(readConversation(withNoise(intact, noise), project).slice(0, before.length)).toEqual(before);
      }),
      options,
    );
  });

  // Each run may have to fill the limit for one message.
  test('endless noise ends as unread', async () => {
    await fc.assert(
      fc.property(damages, ([turn, offset, noise]) => {
        const damaged = withNoise(cutOff(conversationOf(), turn, offset), noise);
        const reader = new ConnectionReader(protocols, project);
        for (const [side, bytes] of damaged) reader.push(side, bytes);
        expect(endsUnread(reader, (damaged.at(-1) as Turn)[0])).toBe(true);
      }),
      { ...options, numRuns: process.env['FAULTLINE_LONG'] === '1' ? 4 : 2 },
    );
  });
}

/** Both numbers wrap around. */
function cutOff(conversation: Conversation, turn: number, offset: number): Conversation {
  const [side, bytes] = conversation[turn % conversation.length] as Turn;
  return [
    ...conversation.slice(0, turn % conversation.length),
    [side, bytes.subarray(0, offset % bytes.length)],
  ];
}

/** In the same chunk as the last bytes. */
function withNoise(conversation: Conversation, noise: Uint8Array): Conversation {
  const [side, bytes] = conversation.at(-1) as Turn;
  return [...conversation.slice(0, -1), [side, Buffer.concat([bytes, noise])]];
}

const filler = Buffer.alloc(1 << 20, 0xff);

/** Within four times the limit for one message. */
function endsUnread(reader: ConnectionReader, side: Side): boolean {
  for (let count = 0; count < 64; count++)
    if (reader.push(side, filler).some(({ payload }) => payload.json === undefined)) return true;
  return false;
}

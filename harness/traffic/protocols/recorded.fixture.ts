// Connections between unchanged servers, recorded by a TCP proxy. Each file maps names to lists of a side and its bytes in base64.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { type Conversation, readConversation } from '../conversation.fixture.ts';
import type { Side } from '../protocol.ts';

export function recorded(server: string, name: string): Conversation {
  const file = readFileSync(new URL(`testdata/${server}.json.gz`, import.meta.url));
  const turns = JSON.parse(gunzipSync(file).toString())[name] as readonly [Side, string][];
  return turns.map(([side, bytes]) => [side, Buffer.from(bytes, 'base64')]);
}

/** Each message, or what kept it from being read. */
export function messagesOf(conversation: Conversation): readonly unknown[] {
  return readConversation(conversation).map(({ payload }) => payload.json ?? payload.obstacle?.seen);
}

/** The commands of all entries in these appends, as Latin-1 text. */
export function commandsOf(messages: readonly unknown[]): readonly string[] {
  const appends = messages as readonly { entries?: readonly { data: string }[] }[];
  return appends.flatMap(({ entries = [] }) => entries.map(({ data }) => atob(data)));
}

export const caller = (text: string): Conversation[number] => ['caller', Buffer.from(text, 'latin1')];
export const callee = (text: string): Conversation[number] => ['callee', Buffer.from(text, 'latin1')];

// Writes a run's messages to `messages.jsonl` in the run directory, one per line, for the report.

import { closeSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import type { PassedMessage } from './message-network.ts';

export const messagesFile = 'messages.jsonl';

const bufferedLines = 500;
const maxBytes = 100e6;
const maxBodyLength = 2_000;

export interface MessageJournal {
  add(message: PassedMessage): void;
  close(): void;
}

/** `directory` is the run directory, or empty for none. After 100 MB, messages are only counted. */
export function messageJournal(directory: string): MessageJournal {
  if (directory === '') return { add: () => undefined, close: () => undefined };
  let file: number | undefined = openSync(join(directory, messagesFile), 'w');
  let lines: string[] = [];
  let bytes = 0;
  const write = (): void => {
    if (file !== undefined) bytes += writeSync(file, lines.join(''));
    lines = [];
  };
  const close = (): void => {
    write();
    if (file !== undefined) closeSync(file);
    file = undefined;
  };
  return {
    add(message) {
      if (file === undefined) return;
      lines.push(`${textOf(message)}\n`);
      if (lines.length >= bufferedLines) write();
      if (bytes > maxBytes) close();
    },
    close,
  };
}

/** A long body is truncated and stored as text. */
function textOf({ body, ...rest }: PassedMessage): string {
  const text = JSON.stringify(body);
  if (text.length <= maxBodyLength) return JSON.stringify({ ...rest, body });
  return JSON.stringify({ ...rest, body: { type: body['type'] }, cutOff: text.slice(0, maxBodyLength) });
}

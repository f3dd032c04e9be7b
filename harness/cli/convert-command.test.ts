// `convert` and the library give a single history, so they refuse a text with two readings.

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { parseHistory } from '../../checkers/formats/read-history-file.ts';
import { temporaryFile } from '../check/recorded-file.fixture.ts';
import { readHistoryFile } from '../checker.ts';
import { runIn } from './end-to-end/tool-in-process.fixture.ts';

const table = (...rows: string[]): string => ['key,client,op,value,start_ms,end_ms', ...rows].join('\n');
const log = (...events: object[]): string =>
  events.map((event) => `${JSON.stringify({ type: 'invoke', f: 'read', ...event })}\n`).join('');

it.each([
  {
    question: 'line 2 has 1.1, and line 3 has 1.10: are they one value, or different strings? Spell',
    text: table('k,0,put,1.1,0,1', 'k,0,put,1.10,2,3'),
    fixed: table('k,0,put,"""1.1""",0,1', 'k,0,put,"""1.10""",2,3'),
  },
  {
    question: 'line 2 has the cell "a ": is the space part of it? Remove',
    text: table('k,0,put,a ,0,1'),
    fixed: table('k,0,put,"a ",0,1'),
  },
  {
    question: 'line 3 begins with "#k": is that row a comment, or an operation? Delete',
    text: table('k,0,put,a,0,1', '#k,0,put,b,2,3'),
    fixed: table('k,0,put,a,0,1'),
  },
  {
    question: 'were they made in the order of their rows? Give',
    text: table('k,0,put,a,1,1', 'k,0,put,b,1,1'),
    fixed: table('k,0,put,a,1,1', 'k,1,put,b,1,1'),
  },
  {
    question: 'the time goes backward on line 2: is the order of events that of the lines',
    text: log({ process: 0, time: 2.5 }, { process: 1, time: 1.5 }),
    fixed: log({ index: 0, process: 0, time: 2.5 }, { index: 1, process: 1, time: 1.5 }),
  },
])('asks: $question', async ({ question, text, fixed }) => {
  const path = await temporaryFile('h', text);
  expect(() => parseHistory(text, 'h')).toThrow(question);
  await expect(readHistoryFile(path)).rejects.toThrow(question);
  const { exitCode, stderr } = await runIn(dirname(path), ['convert', 'h', 'out.jsonl']);
  expect(stderr.replaceAll(/\s+/g, ' ')).toContain(question);
  expect(exitCode).toBe(254);
  expect(existsSync(join(dirname(path), 'out.jsonl'))).toBe(false);
  expect(parseHistory(fixed, 'h').history.length).toBeGreaterThan(1);
});

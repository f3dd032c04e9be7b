// `convert` and the library give a single history, so they ask about a text with two readings.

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
    question: 'line 2 has 1.1, and line 3 has 1.10: are they one value, or different strings?',
    text: table('k,0,put,1.1,0,1', 'k,0,put,1.10,2,3'),
    answer: 'cells-are-text',
  },
  {
    question: 'line 2 has the cell "a ": is the space part of it?',
    text: table('k,0,put,a ,0,1'),
    answer: 'spaces-are-text',
  },
  {
    question: 'line 3 begins with "#k": is that row a comment, or an operation?',
    text: table('k,0,put,a,0,1', '#k,0,put,b,2,3'),
    answer: 'marked-rows-are-data',
  },
  {
    question: 'were they made in the order of their rows?',
    text: table('k,0,put,a,1,1', 'k,0,put,b,1,1'),
    answer: 'rows-unordered',
  },
  {
    question: 'the time goes backward on line 2: is the order of events that of the lines',
    text: log({ process: 0, time: 2.5 }, { process: 1, time: 1.5 }),
    answer: 'time-order',
  },
])('asks: $question', async ({ question, text, answer }) => {
  const path = await temporaryFile('h', text);
  expect(() => parseHistory(text, 'h')).toThrow(question);
  await expect(readHistoryFile(path)).rejects.toThrow(question);
  const { exitCode, stderr } = await runIn(dirname(path), ['convert', 'h', 'out.jsonl']);
  expect(stderr.replaceAll(/\s+/g, ' ')).toContain(question);
  expect(exitCode).toBe(254);
  expect(existsSync(join(dirname(path), 'out.jsonl'))).toBe(false);
  expect(stderr).toContain(answer);
  expect((await runIn(dirname(path), ['convert', 'h', 'out.jsonl', '--assume', answer])).exitCode).toBe(0);
  const { history } = await readHistoryFile(path, { assume: [answer] });
  expect([...(await readHistoryFile(join(dirname(path), 'out.jsonl'))).history]).toEqual([...history]);
});

it('follows the answer, and rejects one that is not about the text', () => {
  const text = table('k,0,put,1.1,0,1', 'k,0,put,1.10,2,3');
  const lastValue = (answer: string) => parseHistory(text, 'h', { assume: [answer] }).history.value(2);
  expect(['cells-are-numbers', 'cells-are-text'].map(lastValue)).toEqual([1.1, '1.10']);
  expect(() => lastValue('starts-empty')).toThrow('cannot assume "starts-empty"; allowed: ');
});

import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { second } from '../../reports/testdata/synthetic-ops.ts';
import { staleRun } from '../../reports/testdata/synthetic-run.ts';
import { readWatchedNodes } from './read-watched-nodes.ts';

let directory: string;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-watched-'));
});

afterEach(() => rm(directory, { recursive: true, force: true }));

const began = Date.parse('2026-03-14T09:27:00.000Z');
const later = '2026-03-14T10:00:00.000Z later';

it('reads the leaders, all of a short log, and of a long one the lines around the violation', async () => {
  const run = staleRun({ operations: 60 });
  const from = run.result.counterexamples?.[0]?.from ?? 0;
  await writeFile(
    join(directory, 'leaders.jsonl'),
    `{"time":${second},"wallMs":${began + 1000},"node":"n3","term":4}\n{"time":5,"wall`,
  );
  await mkdir(join(directory, 'nodes/n3/data'), { recursive: true });
  const stamp = new Date(began + from / 1e6).toISOString();
  await writeFile(join(directory, 'nodes/n3/log.txt'), `${stamp} steps down\n${`${later}\n`.repeat(1_000)}`);
  await mkdir(join(directory, 'nodes/n2'));
  await writeFile(join(directory, 'nodes/n2/log.txt'), `${later}\n`);
  await writeFile(join(directory, 'nodes/n3/data/log-1.seg'), 'no log');
  const notes: string[] = [];
  const watched = await readWatchedNodes(run, directory, (text) => notes.push(text));
  expect(watched.leaders).toEqual([{ time: second, wallMs: began + 1000, node: 'n3', term: 4 }]);
  expect(watched.logs).toEqual([
    {
      node: 'n2',
      file: 'nodes/n2/log.txt',
      leftOut: 0,
      isWhole: true,
      lines: [{ time: 33 * 60 * second, text: later }],
    },
    {
      node: 'n3',
      file: 'nodes/n3/log.txt',
      leftOut: 0,
      lines: [{ time: Math.floor(from / 1e6) * 1e6, text: `${stamp} steps down` }],
    },
  ]);
  expect(notes).toEqual([]);
});

it('accepts earlier runs without these files, and reports an invalid line', async () => {
  const run = staleRun({ operations: 60 });
  const notes: string[] = [];
  expect(await readWatchedNodes(run, directory, (text) => notes.push(text))).toEqual({
    directory,
    leaders: [],
    logs: [],
  });
  expect(notes).toEqual([]);
  await writeFile(join(directory, 'leaders.jsonl'), 'rubbish\n');
  await readWatchedNodes(run, directory, (text) => notes.push(text));
  expect(notes).toEqual(['leaders.jsonl:1: skipped an unrecognized line']);
});

it('has the lines of a long log around a violation without a counterexample', async () => {
  const violations = [{ name: 'ships', sentence: 'an order was not shipped', time: 100 * second }];
  const failed = { validity: 'invalid', summary: 'a property failed', violations } as const;
  const run = { ...staleRun({ operations: 60 }), result: { ...failed, parts: { actions: failed } } };
  await writeFile(join(directory, 'leaders.jsonl'), `{"time":0,"wallMs":${began},"node":"n1","term":1}\n`);
  await mkdir(join(directory, 'nodes/n1'), { recursive: true });
  const lines = Array.from(
    { length: 1_000 },
    (_, i) => `${new Date(began + i * 1000).toISOString()} at ${i}`,
  );
  await writeFile(join(directory, 'nodes/n1/log.txt'), lines.join('\n'));
  const { logs } = await readWatchedNodes(run, directory, () => {});
  expect(logs[0]?.lines.map(({ text }) => text)).toEqual(lines.slice(92, 103));
});

import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { History } from '../../checkers/history/history.ts';
import { lineLimit } from '../facts/node-logs.ts';
import { checkLogs } from '../verdict/checks/crashes/logs.ts';
import { sorted } from '../verdict/outcomes/outcome.fixture.ts';
import { judgedRun } from '../verdict/record/judged-run.ts';
import { findForbiddenLines } from './forbidden-lines.ts';

it('finds lines that must never be logged, with the lines around them', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-logs-'));
  try {
    const lines = Array.from({ length: 40 }, (_, i) => (i === 20 ? 'panic: index 3' : `line ${i + 1}`));
    await mkdir(join(directory, 'nodes/n1/data'), { recursive: true });
    await mkdir(join(directory, 'nodes/n2'), { recursive: true });
    await writeFile(join(directory, 'nodes/n1/log.txt'), 'all is well\n');
    await writeFile(join(directory, 'nodes/n2/log.txt'), lines.join('\n'));
    const found = await findForbiddenLines(
      directory,
      new Map(['n1', 'n2', 'n3'].map((node) => [node, [/^panic:/g]])),
    );
    expect(found).toEqual([
      {
        node: 'n2',
        file: 'nodes/n2/log.txt',
        line: 21,
        text: 'panic: index 3',
        context: lines.slice(17, 33),
      },
    ]);
    const plan = { nodes: [], faults: [], environment: 'sim' };
    const { result } = sorted(
      checkLogs(judgedRun(plan, History.of([]), { exits: [], forbiddenLines: found }, false)),
    );
    expect(result).toMatchObject({
      validity: 'invalid',
      summary: 'n2 logged a forbidden line: panic: index 3 (nodes/n2/log.txt:21)',
    });
  } finally {
    await rm(directory, { recursive: true });
  }
});

it('a flood of one line does not crowd out another', () => {
  const flood = Array.from({ length: 1_000 }, (_, i) => `ERROR no metrics for request ${i}`);
  const kept = [...flood, 'ERROR bad checksum', ...flood].filter(lineLimit());
  expect(kept).toEqual([...flood.slice(0, 20), 'ERROR bad checksum']);
});

it('a log that could not be searched stays open, even beside a violation', () => {
  const plan = { nodes: [], faults: [], environment: 'sim' };
  const unreadLogs = [{ node: 'n1', file: '/var/log/db.log', reason: 'it does not exist' }];
  const line = { node: 'n2', file: 'log.txt', line: 1, text: 'PANIC', context: [] };
  for (const forbiddenLines of [[], [line]]) {
    const run = judgedRun(plan, History.of([]), { exits: [], forbiddenLines, unreadLogs }, false);
    expect(checkLogs(run).items).toContainEqual(
      expect.objectContaining({ obstacle: 'stall', detail: expect.stringContaining('/var/log/db.log') }),
    );
  }
});

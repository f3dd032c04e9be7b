import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { onNodes } from '../../../checkers/faults/fault-on-nodes.fixture.ts';
import { scripted } from '../../../checkers/history/scripted-history.fixture.ts';
import { findForbiddenLines } from '../../run-directory/forbidden-lines.ts';
import { logMarks } from './log-marks.ts';

let directory: string;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-marks-'));
  await mkdir(join(directory, 'nodes/n1'), { recursive: true });
  // Each line has 8 bytes.
  await writeFile(join(directory, 'nodes/n1/log.txt'), 'panic 1\npanic 2\npanic 3\n');
  await writeFile(join(directory, 'nodes/n1/own.log'), 'panic a\npanic b\n');
});
afterAll(() => rm(directory, { recursive: true }));

const hit = onNodes('break-disk', { n1: { logBytes: 8, forbiddenLines: ['panic a'] } });
const unaffected = onNodes('fix-disk', { n1: { affectedCalls: 0 } });
const affected = onNodes('fix-disk', { n1: { affectedCalls: 2, logBytes: 16 } });

it.each([
  ['no call failed', [hit, unaffected], '123ab'],
  ['a call failed', [hit, affected], '12a'],
  ['a call failed in a later fault', [hit, unaffected, hit, affected], '12a'],
  [
    'a call failed on another node',
    [onNodes('break-disk', { n2: {} }), onNodes('fix-disk', { n2: { affectedCalls: 1 } })],
    '123ab',
  ],
  [
    'the environment sees no calls',
    [onNodes('fill-disk', { n1: { logBytes: 8 } }), onNodes('free-disk', { n1: {} })],
    '1',
  ],
  ['its data was corrupted first', [onNodes('corrupt', { n1: { logBytes: 0 } }), hit, affected], ''],
])('excuses only later lines if %s', async (_case, calls, expected) => {
  const found = await findForbiddenLines(
    directory,
    new Map([['n1', [/panic/]]]),
    logMarks(scripted(...calls.flat())),
  );
  expect(found.map(({ text }) => text.at(-1)).join('')).toBe(expected);
});

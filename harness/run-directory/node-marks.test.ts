import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Node } from '../core/environment.ts';
import { addMark, readMarks } from './node-marks.ts';

async function runDirectory() {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-marks-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  await mkdir(join(directory, 'nodes/n1'), { recursive: true });
  return { directory, node: { logFiles: [join(directory, 'nodes/n1/log.txt')] } as unknown as Node };
}

it('reads back moments and periods, relative to the start of the history', async () => {
  const { directory, node } = await runDirectory();
  const now = vi.spyOn(Date, 'now');
  onTestFinished(() => now.mockRestore());
  now.mockReturnValue(900);
  addMark(node, 'before');
  now.mockReturnValue(1_010);
  const end = addMark(node, 'two\nlines');
  now.mockReturnValue(1_030);
  end();
  expect(await readMarks(directory, 'n1', 1_000)).toEqual([
    { node: 'n1', text: 'before', from: 0, to: 0 },
    { node: 'n1', text: 'two\nlines', from: 10e6, to: 30e6 },
  ]);
  expect(await readMarks(directory, 'n2', 1_000)).toEqual([]);
});

it('reads stored marks', async () => {
  const { directory } = await runDirectory();
  const lines = '{"id":1,"wallMs":1010,"text":"compaction"}\n{"id":1,"wallMs":1030,"text":"compaction"}\n';
  await writeFile(join(directory, 'nodes/n1/marks.jsonl'), lines);
  expect(await readMarks(directory, 'n1', 1_000)).toEqual([
    { node: 'n1', text: 'compaction', from: 10e6, to: 30e6 },
  ]);
});

it('says where it stopped recording', async () => {
  const { directory, node } = await runDirectory();
  for (let i = 0; i < 1_200; i++) addMark(node, 'again');
  const marks = await readMarks(directory, 'n1', 0);
  expect(marks).toHaveLength(1_000);
  expect(marks.at(-1)?.text).toBe('further marks are not recorded');
});

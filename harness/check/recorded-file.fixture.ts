// Checks the text of a history file with the flags of `faultline check`.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { ignoredLines } from '../../reports/model/verdict/run-remarks.ts';
import { checkOptionsOf } from '../cli/arguments/check-argument.ts';
import { checkSyntax } from '../cli/arguments/check-arguments.ts';
import { parseArgs } from '../plan/flags/parse-args.ts';
import { checkRecording } from './check-recording.ts';

/** Returns the path of the file, in a directory that is removed after the test. */
export async function temporaryFile(name: string, text: string): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-recorded-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  await writeFile(join(directory, name), text);
  return join(directory, name);
}

/** The verdict with the checklist's count of unchecked writes, or the error, followed by a line for each note. */
export async function checkPath(path: string, flags = ''): Promise<string> {
  const notes: string[] = [];
  try {
    const args = parseArgs(checkSyntax, [path, ...flags.split(' ').filter((word) => word !== '')]);
    const run = await checkRecording(path, await checkOptionsOf(args), {
      note: (text) => void notes.push(text),
    });
    const [unchecked = ''] =
      /; [^;]* unchecked by a later read$/.exec(run.verdict.checklist?.[0]?.detail ?? '') ?? [];
    return [
      run.verdict.sentence + unchecked,
      ...notes,
      ...(run.notes ?? []),
      ...ignoredLines(run).map((line) => `not checked: ${line}`),
    ].join('\n');
  } catch (error) {
    return `refused: ${(error as Error).message.replace(path, 'h')}`;
  }
}

export async function checkText(text: string, flags = ''): Promise<string> {
  return checkPath(await temporaryFile('h', text), flags);
}

/** An operation: the function, its argument, its result, and extra fields of the completion and of the invocation. */
export type Line = readonly [
  f: string,
  argument?: unknown,
  result?: unknown,
  after?: object,
  before?: object,
];

/** JSON lines in which each operation has its own process. */
export function jsonLines(...lines: readonly Line[]): string {
  return lines
    .flatMap(([f, argument, result, after, before], process) => [
      { type: 'invoke', process, f, value: argument, ...before },
      { type: 'ok', process, f, value: result, ...before, ...after },
    ])
    .map((op, time) => `${JSON.stringify({ ...op, time })}\n`)
    .join('');
}

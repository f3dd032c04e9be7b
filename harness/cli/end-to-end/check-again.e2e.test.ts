// The same settings give the same verdict in every command that checks a run again.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type CommandDirectory, commandDirectory, type Printed } from './tool-in-process.fixture.ts';

let place: CommandDirectory;
const run = 'store/latest';
beforeAll(async () => {
  place = await commandDirectory();
  const flags = ['--env', 'sim', '--system', 'register-stale', '--time-limit', '3s', '--seed', '1'];
  const { stdout } = await place.start('test', 'set', ...flags, '--out', 'store');
  expect(stdout).toMatch(/^INVALID: stale read /u);
});
afterAll(async () => {
  await place[Symbol.asyncDispose]();
});

const verdictOf = ({ stdout, exitCode }: Printed): string =>
  `${exitCode} ${/^(?:VALID|INVALID|UNKNOWN).*$/mu.exec(stdout)?.[0]}`;

it.each([
  [['--allow', 'stale'], /^0 VALID/u],
  [['--consistency', 'causal'], /^1 INVALID: no causal consistency/u],
  [['--workload', 'set', '--allow', 'stale'], /^0 VALID/u],
  [['--model', 'set'], /^1 INVALID/u],
])('with %j', async (flags, verdict) => {
  const checked = verdictOf(await place.start('check', run, ...flags));
  expect(checked).toMatch(verdict);
  expect(verdictOf(await place.start('explain', run, ...flags))).toBe(checked);
  expect(verdictOf(await place.start('report', run, ...flags))).toBe(checked);
});

it('checks a run like its history file where sets were read as null', async () => {
  const file = join(place.path, run, 'history.jsonl');
  const recorded = await readFile(file, 'utf8');
  const emptyRead = /("type":"ok","process":\d+,"f":"read","key":"[^"]*")(?!,"value")/gu;
  expect(recorded).toMatch(emptyRead);
  await writeFile(file, recorded.replaceAll(emptyRead, '$1,"value":null'));
  const level = ['--consistency', 'writes-follow-reads'];
  const directory = verdictOf(await place.start('check', run, ...level));
  const alone = verdictOf(await place.start('check', join(run, 'history.jsonl'), '--model', 'set', ...level));
  expect(directory).toMatch(/^0 VALID/u);
  expect(alone).toMatch(/^0 VALID/u);
});

it('refuses --allow without a checker that has findings', async () => {
  const { stderr, exitCode } = await place.start('explain', join(run, 'history.jsonl'), '--allow', 'stale');
  expect(stderr).toContain('--allow needs --workload or a run directory');
  expect(exitCode).toBe(254);
});

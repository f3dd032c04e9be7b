import { describe, expect, it } from 'vitest';
import { runnable } from '../terminal/runnable-commands.ts';
import { commands } from './commands.ts';
import { completions } from './completion-command.ts';

describe('the completion of a command line', () => {
  it.each([
    ['ch', 'check'],
    ['test ', 'register'],
    ['test register --nemesis partition,k', 'partition,kill'],
    ['test register --mutant st', 'stale-read'],
    ['check file.jsonl --ti', '--time-budget'],
    ['list m', 'mutants'],
    ['init --ci g', 'github'],
  ])('offers for %j the word %j', async (line, expected) => {
    expect(await completions(commands, line.split(' '))).toContain(expected);
  });

  it('leaves files to the shell', async () => {
    expect(await completions(commands, ['check', ''])).toEqual([]);
  });
});

it('shows commands with npx if the program was started by npm', () => {
  const text = 'see faultline list; Next: faultline check faultline-runs/a; NODE_OPTIONS=x faultline check b';
  expect(runnable(text, true)).toBe(
    'see npx faultline list; Next: npx faultline check faultline-runs/a; NODE_OPTIONS=x npx faultline check b',
  );
  expect(runnable('npx faultline list. A bug in Faultline', true)).toBe(
    'npx faultline list. A bug in Faultline',
  );
});

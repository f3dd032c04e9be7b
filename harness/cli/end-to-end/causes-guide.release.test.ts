// Runs the examples of the guide to `why`, in their order, with the installed package.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { testsNeed } from '../../../cluster/built-in/scenarios/process-node.fixture.ts';
import { beginsAs, readSection, sessionsOf } from '../../repository/documents.fixture.ts';
import { exitCodeOf } from '../../repository/examples.fixture.ts';
import { installPackage } from '../../repository/package.fixture.ts';
import { isSupported } from '../../simulator/simulator-binary.ts';
import { workplace } from './compiled-tool.fixture.ts';

const guide = readSection('docs/causes.md');

/** The search's budget is CPU time, so only the numbers of source lines are the same on every machine. */
function comparable(text: string): string {
  return text
    .replace(/(?<![:\d])\d+/g, 'N')
    .replace(/\s+/g, ' ')
    .replace(/ ?… ?/g, '…')
    .trim();
}

it.runIf(isSupported(process) && testsNeed(['gcc', 'gdb'], 'gcc gdb'))(
  'the guide to causes prints what it shows',
  { timeout: 900_000 },
  async () => {
    await using place = await workplace();
    const { bin } = await installPackage(place.path);
    for (const { file, text } of guide.blocks)
      if (file !== undefined) await writeFile(join(place.path, file), text);
    const sessions = sessionsOf(guide);
    expect(sessions).not.toEqual([]);
    for (const { command, output } of sessions) {
      const [program = '', ...args] = command.replace('npx ', '').split(/\s+/);
      const run = execa({ cwd: place.path, reject: false });
      const { exitCode, stdout, stderr } = await (program === 'faultline'
        ? run('node', [bin, ...args])
        : run(program, args));
      expect
        .soft(beginsAs(comparable(stdout), comparable(output)), `${command}\n${stdout}\n${stderr}`)
        .toBe(true);
      if (args[0] === 'test') expect(exitCode, command).toBe(exitCodeOf(output));
    }
  },
);

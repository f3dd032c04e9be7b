// Follows a page as a reader does: saves its files, applies its diffs, and runs its commands in a terminal.

import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { exitCodes } from '../core/exit-codes.ts';
import { applyDiff, type Page, sessionsOf } from './documents.fixture.ts';
import { exitCodeOf, type Printed, runAsShown } from './examples.fixture.ts';
import { expectShown, updatesDocs } from './shown-output.fixture.ts';

export interface Reader {
  /** A directory inside a project in which the package is installed. */
  readonly cwd: string;
  readonly bin: string;
  /** Changes a file or a command for the test, as by adding flags that make it cheaper. */
  readonly adapt?: (text: string) => string;
}

export interface FollowedStep extends Printed {
  readonly command: string;
}

/** Resolves to the result of each command in a `console` block. */
export async function followPage(page: Page, reader: Reader): Promise<FollowedStep[]> {
  const { cwd, bin, adapt = (text) => text } = reader;
  const [source = ''] = page.path.split('#');
  const node = join(cwd, 'example-node.mjs');
  const steps: FollowedStep[] = [];
  await mkdir(cwd, { recursive: true });
  for (const block of page.blocks) {
    if (block.file !== undefined) await writeFile(join(cwd, block.file), adapt(block.text));
    if (block.language === 'diff') await writeFile(node, applyDiff(await readFile(node, 'utf8'), block.text));
    for (const session of sessionsOf({ ...page, blocks: [block] })) {
      const command = adapt(session.command);
      const printed = await runAsShown(command, cwd, bin);
      const exitCode = /faultline why\b/.test(command) ? exitCodes.violation : exitCodeOf(session.output);
      expect(printed.exitCode, `${command}\n${printed.stdout}\n${printed.stderr}`).toBe(exitCode);
      expectShown({ ...session, source }, printed.stdout, command);
      steps.push({ command, ...printed });
    }
  }
  return steps;
}

/** Whether a test may add flags to a page's commands. A page shows the result of the command as it is written. */
export const mayShorten = !updatesDocs && process.env['FAULTLINE_LONG'] === undefined;

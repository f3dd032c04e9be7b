// Follows the tutorial with the installed package: writes its files, runs its commands and applies its diffs.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { applyDiff, beginsAs, readSection, sessionsOf } from '../../documents.fixture.ts';
import { isSupported } from '../../environments/simulator/simulator-binary.ts';
import { installPackage } from '../../package.fixture.ts';
import { exitCodes } from '../../run/exit-codes.ts';
import { workplace } from './compiled-tool.fixture.ts';
import { patient } from './real-time.fixture.ts';

const page = readSection('docs/getting-started.md#tutorial');
const canRun = isSupported(process);
if (!canRun) process.stderr.write('skipped: the tutorial needs the simulator for Linux binaries\n');

/** For each command of the page: its exit code, and flags that make it cheaper or steadier unless FAULTLINE_LONG is set. */
const steps = [
  [exitCodes.valid, ''],
  [exitCodes.valid, `--nemesis none --time-limit 2s --rate 30 ${patient.join(' ')}`],
  [exitCodes.violation, '--jobs 1'],
  [exitCodes.violation, ''],
  [exitCodes.valid, '--tries 3'],
  [exitCodes.valid, '--jobs 1'],
  [exitCodes.valid, ''],
] as const;

it.skipIf(!canRun)('leads from a red gate to a green one', { timeout: 1_800_000 }, async () => {
  await using place = await workplace();
  const { bin } = await installPackage(place.path);
  const sessions = sessionsOf(page);
  expect(sessions).toHaveLength(steps.length);
  const node = join(place.path, 'example-node.mjs');
  let step = 0;
  for (const { file, language, text } of page.blocks) {
    if (file !== undefined) await writeFile(join(place.path, file), text);
    if (language === 'diff') await writeFile(node, applyDiff(await readFile(node, 'utf8'), text));
    if (language !== 'console') continue;
    const { command = '', output = '' } = sessions[step] ?? {};
    const [exitCode, cheaper = ''] = steps[step++] ?? [];
    const line = `${command} ${process.env['FAULTLINE_LONG'] ? '' : cheaper}`;
    const ran = await execa('node', [bin, ...line.trim().split(' ').slice(2)], {
      cwd: place.path,
      reject: false,
    });
    expect(ran.exitCode, `${line}\n${ran.stdout}\n${ran.stderr}`).toBe(exitCode);
    expect.soft(beginsAs(ran.stdout, output), `${line}\n${ran.stdout}`).toBe(true);
  }
});

// Follows docs/tutorial.md with the installed package: writes its files, runs its commands and applies its fix.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { type Page, readPages, sessionsOf } from '../../documents.fixture.ts';
import { isSupported } from '../../environments/simulator/simulator-binary.ts';
import { installPackage } from '../../package.fixture.ts';
import { exitCodes } from '../../run/exit-codes.ts';
import { isInstalled, workplace } from './compiled-tool.fixture.ts';

const page = readPages().find(({ path }) => path === 'docs/tutorial.md') as Page;
const canRun = isSupported(process) && isInstalled('go');
if (!canRun) process.stderr.write('skipped: the tutorial needs Linux and Go\n');

/** For each command of the page: its exit code, and flags that make it run fewer tests unless FAULTLINE_LONG is set. */
const steps = [
  [exitCodes.violation, '--until-failure --jobs 1'],
  [exitCodes.violation, '--repeat 1'],
  [exitCodes.valid, '--tries 3'],
  [exitCodes.valid, '--fuzz 1s --min-trials 1 --jobs 1'],
  [exitCodes.valid, ''],
] as const;

/** The first words of the lines that carry a result. The rest varies with the version of Go. */
const landmarks = (output: string): readonly string[] =>
  output.match(
    /^(?:(?:IN)?VALID:|Finding|Report:|Keep:|Kept as \S+|lost-write: \w+ \w+|Written: \S+|A power loss dropped| +in main\.serve at \S+)/gm,
  ) ?? [];

it.skipIf(!canRun)('leads from a red gate to a green one', { timeout: 1_800_000 }, async () => {
  await using place = await workplace();
  const { bin } = await installPackage(place.path);
  const sessions = sessionsOf(page);
  expect(sessions).toHaveLength(steps.length);
  let minimized = '';
  let step = 0;
  for (const { file, language, text } of page.blocks) {
    if (file !== undefined) await writeFile(join(place.path, file), text);
    if (language === 'diff') {
      const server = join(place.path, 'server.go');
      const [before, after] = [text.replaceAll(/^\+.*\n|^ /gm, ''), text.replaceAll(/^[+ ]/gm, '')];
      await writeFile(
        server,
        (await readFile(server, 'utf8')).replace(before, () => after),
      );
    }
    if (language !== 'console') continue;
    const { command = '', output = '' } = sessions[step] ?? {};
    const [exitCode, cheaper = ''] = steps[step++] ?? [];
    const line = `${command.replace('RUN', minimized)} ${process.env['FAULTLINE_LONG'] ? '' : cheaper}`;
    const ran = await execa('node', [bin, ...line.trim().split(' ').slice(2)], {
      cwd: place.path,
      reject: false,
    });
    expect(ran.exitCode, `${line}\n${ran.stdout}\n${ran.stderr}`).toBe(exitCode);
    expect(landmarks(ran.stdout)).toEqual(expect.arrayContaining([...landmarks(output)]));
    minimized = /faultline keep (\S+)/.exec(ran.stdout)?.[1] ?? minimized;
  }
});

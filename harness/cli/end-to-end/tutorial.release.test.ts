// Follows the README and then the tutorial with the installed package. It runs their commands and applies their diffs, and adds no file.

import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { isWithin, sizeOf } from '../../campaigns/why/run-size.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { readPage } from '../../repository/documents.fixture.ts';
import { followPage, mayShorten } from '../../repository/follow-page.fixture.ts';
import { installPackage, installTimeoutMs } from '../../repository/package.fixture.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { isSupported } from '../../simulator/simulator-binary.ts';
import { workplace } from './compiled-tool.fixture.ts';

const canRun = isSupported(process);
if (!canRun) process.stderr.write('skipped: the tutorial needs the simulator for Linux binaries\n');

const shortRun = '--env sim --time-limit 8s --rate 10';

/** Flags that make a command cheap and deterministic. With FAULTLINE_LONG, each runs as it is written. */
const cheaperFlags: Readonly<Record<string, string>> = {
  test: shortRun,
  fuzz: '--jobs 1',
  keep: '--tries 3',
  gate: `${shortRun} --seeds 1 --fuzz none --jobs 1`,
};

const nameOf = (command: string): string => command.replaceAll(/^npx faultline | --.*/g, '');

function shorten(command: string): string {
  if (!mayShorten) return command;
  if (command.includes('--env docker')) return `${command} ${shortRun}`;
  const flags = cheaperFlags[nameOf(command)];
  return flags === undefined ? command : `${command} ${flags}`;
}

describe.skipIf(!canRun)('a new user', { timeout: 1_800_000 }, () => {
  let [home, bin] = ['', ''];
  beforeAll(async () => {
    const place = await workplace();
    home = place.path;
    ({ bin } = await installPackage(home));
    return () => place[Symbol.asyncDispose]();
  }, installTimeoutMs);

  /** The `sh` blocks only build and install the package, and open reports. */
  const follow = (path: string, cwd: string) => followPage(readPage(path), { cwd, bin, adapt: shorten });

  it('gets from the top of the README to a gate in CI', async () => {
    const cwd = join(home, 'demo');
    const names = (await follow('README.md', cwd)).map(({ command }) => nameOf(command));
    expect(names).toEqual(['test register', 'test register', 'why', 'init', 'gate', 'init']);
    const adapter = await readFile(join(cwd, 'store.mjs'), 'utf8');
    const excerpt = readPage('README.md')
      .blocks.find(({ language }) => language === 'js')
      ?.text.split('\n');
    expect(excerpt?.filter((line) => !adapter.includes(line))).toEqual([]);
  });

  it('finds a small cause in the tutorial, and ends with a gate that catches broken replication', async () => {
    const cwd = join(home, 'tutorial');
    await follow('docs/getting-started.md', cwd);
    const results = await follow('docs/tutorial.md', cwd);
    expect(results.at(-1)).toMatchObject({
      command: expect.stringContaining('gate'),
      exitCode: exitCodes.violation,
    });

    const { stdout = '', stderr = '' } = results.find(({ command }) => nameOf(command) === 'why') ?? {};
    expect(stdout).toMatch(/power\s+loss\s+dropped/);
    const original = /^Run: +(\S+)/m.exec(stderr)?.[1] ?? '';
    const minimized = /^Report: +(\S+)\/report/m.exec(stdout)?.[1] ?? '';
    const readSize = async (run: string) => sizeOf((await readSavedRun(resolve(cwd, run))).history);
    const size = await readSize(minimized);
    expect(size.operations).toBeLessThanOrEqual(20);
    expect(isWithin(size, await readSize(original))).toBe(true);
  });
});

// Follows the README and then the tutorial with the installed package. It runs their commands and applies their diffs, and adds no file.

import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { isWithin, sizeOf } from '../../campaigns/why/run-size.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import {
  applyDiff,
  beginsAs,
  type Page,
  readPage,
  readSection,
  sessionsOf,
} from '../../repository/documents.fixture.ts';
import { exitCodeOf, runCommand } from '../../repository/examples.fixture.ts';
import { installPackage, installTimeoutMs } from '../../repository/package.fixture.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { isSupported } from '../../simulator/simulator-binary.ts';
import { workplace } from './compiled-tool.fixture.ts';

const canRun = isSupported(process);
if (!canRun) process.stderr.write('skipped: the tutorial needs the simulator for Linux binaries\n');

const shortRun = '--env sim --time-limit 8s --rate 10';

/** Flags that make a command cheap and deterministic. With FAULTLINE_LONG, each runs as it is written. */
const cheaperFlags: Readonly<Record<string, string>> = process.env['FAULTLINE_LONG']
  ? {}
  : {
      'test register': '--env sim --time-limit 15s --rate 50',
      test: shortRun,
      fuzz: '--jobs 1',
      keep: '--tries 3',
      gate: `${shortRun} --seeds 1 --fuzz none --jobs 1`,
    };

/** The pages wrap long lines. */
const unwrapped = (text: string): string => text.replaceAll(/\s+/g, ' ').replaceAll(/ ?… ?/g, '…').trim();

describe.skipIf(!canRun)('a new user', { timeout: 1_800_000 }, () => {
  let [home, bin] = ['', ''];
  beforeAll(async () => {
    const place = await workplace();
    home = place.path;
    ({ bin } = await installPackage(home));
    return () => place[Symbol.asyncDispose]();
  }, installTimeoutMs);

  /** Starts in an empty directory, and resolves to the result of each command. The `sh` blocks only build and install the package. */
  async function follow(page: Page, cwd: string) {
    await mkdir(cwd);
    const node = join(cwd, 'example-node.mjs');
    const results = [];
    for (const block of page.blocks) {
      if (block.language === 'diff')
        await writeFile(node, applyDiff(await readFile(node, 'utf8'), block.text));
      for (const { command, output } of sessionsOf({ ...page, blocks: [block] })) {
        const name = command.replaceAll(/^npx faultline | --.*/g, '');
        const line = `${command.replace('npx ', '')} ${cheaperFlags[name] ?? ''}`;
        const { exitCode, stdout, stderr } = await runCommand(line, cwd, bin);
        const transcript = `${line}\n${stdout}\n${stderr}`;
        expect(exitCode, transcript).toBe(name === 'why' ? exitCodes.violation : exitCodeOf(output));
        expect.soft(beginsAs(unwrapped(stdout), unwrapped(output)), transcript).toBe(true);
        results.push({ name, exitCode, stdout, stderr });
      }
    }
    return results;
  }

  it('gets from the top of the README to a gate in CI', async () => {
    const [page, cwd] = [readPage('README.md'), join(home, 'demo')];
    const names = (await follow(page, cwd)).map(({ name }) => name);
    expect(names).toEqual(['test register', 'test register', 'why', 'init', 'gate', 'init']);
    const adapter = await readFile(join(cwd, 'store.mjs'), 'utf8');
    const excerpt = page.blocks.find(({ language }) => language === 'js')?.text.split('\n');
    expect(excerpt?.filter((line) => !adapter.includes(line))).toEqual([]);
  });

  it('finds a small cause in the tutorial, and ends with a gate that catches broken replication', async () => {
    const cwd = join(home, 'tutorial');
    const results = await follow(readSection('docs/tutorial.md'), cwd);
    expect(results.at(-1)).toMatchObject({ name: 'gate', exitCode: exitCodes.violation });

    const { stdout = '', stderr = '' } = results.find(({ name }) => name === 'why') ?? {};
    const original = /^Run: +(\S+)/m.exec(stderr)?.[1] ?? '';
    const minimized = /^Report: +(\S+)\/report/m.exec(stdout)?.[1] ?? '';
    const readSize = async (run: string) => sizeOf((await readSavedRun(resolve(cwd, run))).history);
    const size = await readSize(minimized);
    expect(size.operations).toBeLessThanOrEqual(20);
    expect(isWithin(size, await readSize(original))).toBe(true);
  });
});

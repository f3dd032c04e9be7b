// `why` leads to the line of a bug that was injected into a store, and `replay --debug` stops there.

import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { falseClaims } from '../../campaigns/why/evidence/check-claims.fixture.ts';
import { Inspector, savedPlanFromHere } from '../../campaigns/why/inspection/inspector.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { readExplanation } from '../../run-directory/explanation.ts';
import { isSupported } from '../../simulator/simulator-binary.ts';
import { isInstalled, type Workplace, workplace } from './compiled-tool.fixture.ts';

const canRun = isSupported(process) && ['go', 'gcc', 'gdb'].every(isInstalled);
if (!canRun) process.stderr.write('skipped: stacks need Linux, Go, gcc and gdb\n');

const bugs = [
  {
    store: 'c',
    bug: 'null',
    test: 'register --nodes 1 --nemesis kill --ops-per-key 10',
    says: /^n1 gets SIGSEGV/,
  },
  {
    store: 'go',
    bug: 'deposed-leader',
    test: 'register --nodes 2 --nemesis partition',
    says: /^Possible cause \(a guess\): n1 answered .* without hearing from another node/,
  },
  {
    store: 'c',
    bug: 'unsynced',
    test: 'register --nodes 1 --nemesis power',
    says: /^Possible cause \(a guess\): A power loss dropped bytes \d+–\d+ of data\/log/,
    isLong: true,
  },
  {
    store: 'go',
    bug: 'unsynced',
    test: 'register --nodes 1 --nemesis power',
    says: /^Possible cause \(a guess\): A power loss dropped bytes \d+–\d+ of data\/log/,
    isLong: true,
  },
  {
    store: 'c',
    bug: 'ignored-error',
    test: 'counter --nodes 1 --nemesis disk-error --nemesis-interval 400ms',
    says: /^Possible cause \(a guess\): n1's write .* failed with EIO/,
    isLong: true,
  },
].filter(({ isLong }) => !isLong || process.env['FAULTLINE_LONG'] !== undefined);

const maxSeeds = 10;

/** Checks what `why` has saved in a run directory against the journal of another replay. */
async function expectTrueClaims(project: string, directory: string, bug: string): Promise<void> {
  const before = process.cwd();
  onTestFinished(() => {
    process.chdir(before);
    vi.unstubAllEnvs();
  });
  process.chdir(project);
  vi.stubEnv('STORE_BUG', bug);
  const { signal } = new AbortController();
  await using inspector = new Inspector({ directory, plan: await savedPlanFromHere(directory), signal });
  const replay = await inspector.replay({});
  expect(replay?.isIdentical).toBe(true);
  const { highlights = [] } = (await readExplanation(directory, () => {})) ?? {};
  const claims = highlights.map(({ text, step: { time } }) => ({ text, time }));
  expect(claims).not.toEqual([]);
  expect(falseClaims(claims, replay?.journal.activity ?? [])).toEqual([]);
}

describe.skipIf(!canRun)('a store with an injected bug', { timeout: 900_000 }, () => {
  let place: Workplace;
  beforeAll(async () => {
    place = await workplace();
    await cp(fileURLToPath(new URL('testdata/buggy-stores', import.meta.url)), place.path, {
      recursive: true,
    });
    await execa('gcc', ['-g', '-O1', '-o', 'c-store', 'store.c'], { cwd: place.path });
    // Stripped, as in most images.
    await execa('go', ['build', '-ldflags=-s -w', '-o', 'go-store', 'store.go'], { cwd: place.path });
  }, 300_000);
  afterAll(() => place[Symbol.asyncDispose]());

  it.each(bugs)('in $store: $bug', async ({ store, bug, test, says }) => {
    const start = (line: string) => place.startWith({ STORE_BUG: bug }, ...line.split(' '));
    const source = (await readFile(join(place.path, `store.${store}`), 'utf8')).split('\n');
    const line = `store.${store}:${source.findIndex((text) => new RegExp(`// bug: .*${bug}`).test(text)) + 1}`;
    for (let seed = 1; seed <= maxSeeds; seed++) {
      const flags = `--env sim --system ./${store}-store.mjs --time-limit 5s --rate 40 --seed ${seed}`;
      if ((await start(`test ${test} ${flags}`)).exitCode === exitCodes.violation) break;
    }

    const { stdout, stderr } = await start('why');
    const [, , first = ''] = stdout.trim().split('\n\n');
    expect(first.replaceAll('\n', ' '), stdout + stderr).toMatch(says);
    expect(first).toContain(` at ${line}\n`);
    const report = await readFile(join(place.path, /^Report: +(\S+)/m.exec(stdout)?.[1] ?? ''), 'utf8');
    expect(/<section id="\w+".*?<\/section>/s.exec(report)?.[0]).toContain(line);
    expect(report).not.toContain('Possible causes');
    // The compiler has inlined this function, and it has returned before the reply to the read.
    if (store === 'c' && bug === 'unsynced') expect(report).toContain('format_value');
    const minimized = /^Report: +(\S+)\/report/m.exec(stdout)?.[1] ?? '';
    await expectTrueClaims(place.path, minimized, bug);

    const debugged = await start(`replay ${minimized} --debug violation`);
    // Go's HTTP server sends a reply after the handler has returned.
    expect(debugged.stdout).toContain(
      bug === 'deposed-leader' ? 'http.(*response).finishRequest' : ` at ${line}\n`,
    );
    expect(debugged.exitCode).toBe(exitCodes.valid);
  });
});

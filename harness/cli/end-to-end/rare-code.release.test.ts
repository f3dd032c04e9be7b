// A race without a system call in its window is found by delays in rare code, and the function is named.

import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { isSupported } from '../../simulator/simulator-binary.ts';
import { isInstalled, type Workplace, workplace } from './compiled-tool.fixture.ts';

const canRun = isSupported(process) && isInstalled('go');
if (!canRun) process.stderr.write('skipped: rare code needs the simulator for Linux binaries, and Go\n');

describe.skipIf(!canRun)('a store whose compaction drops concurrent writes', { timeout: 900_000 }, () => {
  let place: Workplace;
  beforeAll(async () => {
    place = await workplace();
    const stores = fileURLToPath(new URL('testdata/buggy-stores', import.meta.url));
    await cp(stores, place.path, { recursive: true });
    await execa('go', ['build', '-ldflags=-s -w', '-o', 'go-store', 'store.go'], { cwd: place.path });
  }, 300_000);
  afterAll(() => place[Symbol.asyncDispose]());

  const start = (line: string) => place.startWith({ STORE_BUG: 'compaction' }, ...line.split(' '));
  const store = '--system ./go-store.mjs --nodes 1';

  it('is found by fuzz, and why names the function', async () => {
    const fuzzed = await start(
      `fuzz ${store} --workload register --nemesis slow-thread --seeds 1..60 --jobs 1 --until-failure`,
    );
    const text = fuzzed.stdout.replace(/\s+/g, ' ');
    expect(await readFile(join(place.path, 'faultline-runs/fuzz/latest/junit.xml'), 'utf8')).toMatch(
      /the last fault in rare code hit main\.store\.install .* was identical/,
    );
    expect(fuzzed.exitCode).toBe(exitCodes.violation);

    const { stdout } = await start(/faultline (why \S+)/.exec(text)?.[1] ?? '');
    expect(stdout).toMatch(/Delay threads of n1 \(in .*main\.store\.install/);
    expect(stdout).toContain('in main.(*store).write at store.go');
  });

  it('is killed inside the compaction', async () => {
    const { stdout, exitCode } = await start(
      `test register ${store} --env sim --nemesis kill:rare-code --nemesis-interval 2s --time-limit 12s --rate 20 --seed 1`,
    );
    expect(exitCode, stdout).toBe(exitCodes.valid);
    const history = await readFile(join(place.path, 'faultline-runs/latest/history.jsonl'), 'utf8');
    expect(history).toContain('"reached":"main.store.install"');
  });

  it('cannot be aimed at outside the simulator', async () => {
    const { stderr, exitCode } = await start(`test register ${store} --env local --nemesis kill:rare-code`);
    expect(stderr).toContain('kill:rare-code needs --env sim');
    expect(exitCode).toBe(exitCodes.usage);
  });
});

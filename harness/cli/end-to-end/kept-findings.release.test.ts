// From a violation to its cause, to a saved finding, to a gate that fails until the bug is fixed.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { reloadUserFiles } from '../../plan/user-files/user-file.ts';
import { type CommandDirectory, commandDirectory, runIn } from './tool-in-process.fixture.ts';

let place: CommandDirectory;
beforeAll(async () => {
  place = await commandDirectory();
});
afterAll(() => place[Symbol.asyncDispose]());

const gate = 'gate register --env sim --nemesis none --time-limit 2s --nodes 3 --rate 20 --seeds 1'.split(
  ' ',
);

it('a violation is explained, saved, and rerun by the gate until it is fixed', {
  timeout: 600_000,
}, async () => {
  const test = ['test', 'register', '--env', 'sim', '--nodes', '3', '--mutant', 'stale-read', '--seed', '4'];
  const found = await place.start(...test, '--nemesis', 'partition', '--time-limit', '10s', '--rate', '20');
  expect(found.exitCode).toBe(exitCodes.violation);

  const why = await place.start('why', '--bisect');
  const sentence = / Cut (n\d) from n\d and n\d while \1 leads\. .*Read \w+ at \1\. Result: a stale read\. /;
  expect(why.stdout.replace(/\s+/g, ' ')).toMatch(sentence);
  expect(why.stdout).toMatch(/^Next: +(?:npx )?faultline keep$/m);
  expect(why.exitCode).toBe(exitCodes.violation);
  const run = /^Report: +(\S+)\/report\.html$/m.exec(why.stdout)?.[1] ?? '';
  // The partition causes it with any seed, so the window must contain the moment of the partition.
  const report = await readFile(join(place.path, run, 'report.html'), 'utf8');
  const [, from, to] = /point of no return is between ([\d.]+) s and ([\d.]+) s/.exec(report) ?? [];
  const history = await readFile(join(place.path, run, 'history.jsonl'), 'utf8');
  const partitions = history.split('\n').filter((line) => /"invoke".*"start-partition"/.test(line));
  expect(partitions).toHaveLength(1);
  const seconds = JSON.parse(partitions[0] ?? '').time / 1e9;
  expect([Number(from) <= seconds, seconds <= Number(to)]).toEqual([true, true]);

  expect((await place.start('runs')).stderr.replaceAll('\n', ' ')).toMatch(/Latest cause, .* a stale read/);
  const kept = await place.start('keep', '--name', 'old-leader', '--tries', '4');
  expect(kept.stdout).not.toContain('not minimized');
  expect(kept.stdout).toMatch(/^Kept as faultline-findings\/old-leader\.mjs: reproduced in \d of 4 runs/);
  expect((await place.start('replay', run)).stdout).toContain('The replay is identical');
  const failing = await place.start(...gate, '--jobs', '1');
  expect(failing.stdout).toMatch(/✗ old-leader \(saved\).*\n +still invalid in 1 of \d runs?$/m);
  expect(failing.stdout).toMatch(/^2 tests: 1 invalid, 1 valid$/m);
  expect(failing.exitCode).toBe(exitCodes.violation);

  const file = join(place.path, 'faultline-findings', 'old-leader.mjs');
  const text = await readFile(file, 'utf8');
  expect(text).toContain('await cut(leader1);');
  await writeFile(file, text.replace(' --mutant stale-read', ''));
  // The commands share this process, which has imported the finding.
  reloadUserFiles();
  const passing = await place.start(...gate);
  expect(passing.stdout.replaceAll(/\s+/g, ' ')).toMatch(
    /✓ old-leader \(saved\).* last invalid on \d+ \w+, now valid in 4 of 4 runs; it failed \d of 4 runs when it was saved, so the unfixed bug would pass 4 runs at most [\d.]+% of the time/,
  );
  expect(passing.exitCode).toBe(exitCodes.valid);
});

it('a run without a violation has no cause, and nothing to keep', { timeout: 120_000 }, async () => {
  const out = ['--out', 'valid-runs'];
  await runIn(place.path, [
    'test',
    'register',
    '--env',
    'sim',
    '--nemesis',
    'none',
    '--time-limit',
    '2s',
    ...out,
  ]);
  const why = await runIn(place.path, ['why', ...out]);
  expect(why.stderr).toMatch(/has no violation to minimize/);
  expect(why.exitCode).toBe(exitCodes.usage);
  const kept = await runIn(place.path, ['keep', ...out, '--name', 'nothing']);
  expect(kept.stderr).toMatch(/has no violation to keep/);
});

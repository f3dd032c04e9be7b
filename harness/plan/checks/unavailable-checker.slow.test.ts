// Tests rechecks of runs whose custom checker is not available: they are never valid, and a recorded violation never becomes
// a pass.

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { Checker, Validity } from '../../../checkers/checker.ts';
import { linearizable } from '../../../checkers/linearizability/linearizable.ts';
import { casRegister } from '../../../checkers/objects/register/cas-register-model.ts';
import type { CheckerSpec } from '../../../checkers/registry.ts';
import { checkRecording } from '../../check/check-recording.ts';
import { writeReports } from '../../check/write-reports.ts';
import { limit } from '../../generator/order.ts';
import { fromFunction } from '../../generator/sources.ts';
import { onClients } from '../../generator/threads.ts';
import { delay } from '../../generator/timing.ts';
import { run } from '../../library.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { openRunDirectory } from '../../run-directory/run-directory.ts';

let out: string;

beforeAll(async () => {
  out = await mkdtemp(join(tmpdir(), 'faultline-own-checker-'));
});
afterAll(() => rm(out, { recursive: true, force: true }));

const noLostWrites = (validity: Validity): Checker => ({
  name: 'no-lost-writes',
  check: async () => ({ validity, summary: validity === 'invalid' ? 'write 7 was lost' : 'all were there' }),
});

/** The directory of a short simulated run on one key. */
async function made(checker: Checker | CheckerSpec, model = 'cas-register'): Promise<string> {
  const calls = fromFunction((n) =>
    n % 2 === 0 ? { f: 'write', key: 'k', value: n } : { f: 'read', key: 'k' },
  );
  const generator = onClients(delay(20)(limit(40)(calls)));
  const { folder: directory } = await run({
    workload: { name: 'mine', generator, checker, required: ['read', 'write'], model },
    environment: 'sim',
    nodes: 1,
    nemesis: ['none'],
    timeLimitMs: 2_000,
    seed: 1,
    out,
  });
  return directory;
}

function checked(directory: string): Promise<TestRun> {
  return checkRecording(directory, { read: {}, timeMs: 60_000, memoryBytes: 2 ** 28 }, { note: () => {} });
}

async function edit(file: string, change: (text: string) => string): Promise<void> {
  await writeFile(file, change(await readFile(file, 'utf8')));
}

describe('a run with a checker that cannot be rebuilt', () => {
  it.each([
    [
      'invalid',
      'UNKNOWN: the run found a violation that this check does not confirm: write 7 was lost; ',
      '',
    ],
    ['valid', 'UNKNOWN: ', ' (it reported "valid: all were there")'],
  ] as const)(
    'that returned %s is unknown, also after its reports are regenerated',
    async (validity, start, said) => {
      const directory = await made(noLostWrites(validity));
      for (let round = 0; round < 2; round++) {
        const again = await checked(directory);
        expect(again.verdict).toMatchObject({
          conclusion: 'unknown',
          sentence: expect.stringContaining(
            `${start}the custom checker "no-lost-writes" was not run again, because it is part of the program that created ` +
              `the run${said}; checked again: linearizability (model cas-register), crashes, coverage`,
          ),
          advice: [
            `checking the history alone (faultline check ${directory}/history.jsonl --model cas-register)`,
          ],
        });
        await writeReports(again, openRunDirectory(directory), () => {});
      }
    },
  );

  it('is a violation if an available checker finds one', async () => {
    const directory = await made(noLostWrites('valid'));
    await edit(join(directory, 'history.jsonl'), (text) =>
      text.replace(/("type":"ok".*"f":"read".*"value":)\d+/u, '$1999'),
    );
    const { verdict } = await checked(directory);
    expect([verdict.conclusion, verdict.sentence]).toEqual(['violation', expect.stringContaining('999')]);
  });
});

describe('a run with built-in checkers', () => {
  it('is valid again', async () => {
    const directory = await made(linearizable({ model: casRegister() }));
    expect((await checked(directory)).verdict.conclusion).toBe('valid');
  });
});

it('a checker from a file is run again unless the file has changed', async () => {
  const file = join(out, 'my-checker.mjs');
  await writeFile(
    file,
    "export default { check: async () => ({ validity: 'invalid', summary: 'seen by mine' }) };",
  );
  const directory = await made({ checker: 'custom', file });
  expect((await checked(directory)).verdict.sentence).toContain('seen by mine');
  // The same directory on a machine where no run has used this file.
  vi.stubEnv('XDG_STATE_HOME', join(out, 'another-machine'));
  expect((await checked(directory)).verdict).toMatchObject({
    conclusion: 'unknown',
    sentence: expect.stringContaining(`no run on this machine has used ${file}`),
    advice: expect.arrayContaining([
      `running the custom checker (faultline check ${directory} --checker ${file})`,
    ]),
  });
  vi.unstubAllEnvs();
  await edit(file, (text) => `${text}// changed`);
  expect((await checked(directory)).verdict).toMatchObject({
    conclusion: 'unknown',
    sentence: expect.stringContaining(`${file} has changed since`),
  });
});

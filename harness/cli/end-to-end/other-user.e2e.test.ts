// Tests run directories of another user: commands skip them with a note or reject them in one line, and other directories still work.

import { chmod, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { scriptPath } from '../../core/process/script-path.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';

const otherUser = 65_534;

let place: Workplace;

function asOtherUser(...argv: readonly string[]) {
  return execa(process.execPath, [scriptPath('harness/cli/main.ts'), ...argv], {
    reject: false,
    cwd: place.path,
    uid: otherUser,
    gid: otherUser,
  });
}

beforeAll(async () => {
  place = await workplace();
  await chmod(place.path, 0o777);
  for (const name of ['closed', 'register/1', 'register/2']) {
    await mkdir(join(place.path, 'runs', name), { recursive: true });
    await writeFile(join(place.path, 'runs', name, 'ledger.jsonl'), '');
    await writeFile(join(place.path, 'runs', name, 'run.json'), '{}');
  }
  // One directory without access, one with unreadable files, and one that is readable.
  await chmod(join(place.path, 'runs/closed'), 0o700);
  await chmod(join(place.path, 'runs/register/1/ledger.jsonl'), 0o600);
  await chmod(join(place.path, 'runs/register/1/run.json'), 0o600);
  await chmod(join(place.path, 'runs'), 0o777);
  await chmod(join(place.path, 'runs/register'), 0o777);
});
afterAll(() => place[Symbol.asyncDispose]());

/** Only root can switch to another user, and that user must be able to read this program. */
const canTry =
  process.getuid?.() === 0 &&
  (await execa(process.execPath, [scriptPath('harness/cli/main.ts'), '--version'], {
    reject: false,
    uid: otherUser,
    gid: otherUser,
    cwd: '/',
  }).then(({ exitCode }) => exitCode === 0));

describe.skipIf(!canTry)("another user's run directories", () => {
  const note = /^skipped runs\/closed and 1 more: not accessible to this user \(EACCES\)$/mu;

  it('are skipped by clean and test, with a note', async () => {
    expect(await asOtherUser('clean', '--out', 'runs')).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(note),
    });
    const run = ['--env', 'sim', '--nodes', '1', '--nemesis', 'none', '--time-limit', '1s', '--seed', '1'];
    const { stderr, stdout } = await asOtherUser('test', 'register', ...run, '--out', 'runs');
    expect(stderr).toMatch(note);
    expect(stdout).toContain('Report:');
  });

  it('are listed as unreadable and rejected in one line', async () => {
    const { stdout } = await asOtherUser('runs', '--out', 'runs');
    expect(stdout).toMatch(/unreadable .* closed$/mu);
    for (const command of ['explain', 'check', 'report']) {
      expect(await asOtherUser(command, 'runs/register/1')).toMatchObject({
        exitCode: 254,
        stderr: 'faultline: runs/register/1: its run.json cannot be read (EACCES)',
      });
    }
    expect((await asOtherUser('open', 'runs/closed')).stderr).toMatch(
      /report\.html: cannot be read \(EACCES\)$/u,
    );
  });

  it('an unwritable directory for runs is an environment error that suggests --out', async () => {
    const { stderr, exitCode } = await asOtherUser(
      'test',
      'register',
      '--env',
      'sim',
      '--out',
      'runs/register/2',
    );
    expect([exitCode, stderr.split('\n').at(-1)]).toEqual([
      3,
      expect.stringMatching(
        /^faultline: cannot create the run directory .* \(EACCES\); choose another location with --out$/u,
      ),
    ]);
  });
});

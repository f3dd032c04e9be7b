import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { exitCodes } from '../../run/exit-codes.ts';
import { commandDirectory } from '../end-to-end/tool-in-process.fixture.ts';

it('a gate passes its flags on to the campaign, and names those that it cannot', async () => {
  await using directory = await commandDirectory();
  const gate =
    'gate register --fuzz 1m --env sim --nemesis kill:n1 --skip-calls cas --nodes 3 --rate 9 --dry-run';
  const { stdout, stderr } = await directory.start(...gate.split(' '));
  expect(stdout).toMatch(/ fuzz .*--nemesis kill:n1 --nodes 3 --skip-calls cas$/m);
  expect(stderr).toContain('only the tests use --rate');
});

it('a gate reads a finding whose extension is in capitals', async () => {
  await using directory = await commandDirectory();
  await mkdir(join(directory.path, 'faultline-findings'));
  await writeFile(join(directory.path, 'faultline-findings/lost.JSON'), '{');
  const { exitCode, stderr } = await directory.start('gate', '--dry-run');
  expect({ exitCode, stderr }).toEqual({
    exitCode: exitCodes.usage,
    stderr: expect.stringContaining('lost.JSON'),
  });
});

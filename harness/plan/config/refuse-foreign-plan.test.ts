import { mkdir, mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { rememberStart } from '../../core/started-here.ts';
import { refuseForeignPlan } from './refuse-foreign-plan.ts';

let directory: string;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-plan-'));
});
afterEach(() => rm(directory, { recursive: true }));

const check = (command: string, system?: string) => {
  const commands = [['test', 'register', '--env', 'sim'], command.split(' ')];
  return refuseForeignPlan({ directory, plan: [directory, commands], commands, system });
};

describe('a plan from elsewhere', () => {
  it.each([
    'test register --env docker --system etcd --nemesis partition,kill --time-limit 5s --keep',
    'test set --env sim --mutant stale-read --seed 3 --check-timeout 10s',
  ])('allows what is built into Faultline: %s', async (command) => {
    await expect(check(command)).resolves.toBeUndefined();
  });

  it.each([
    [
      'test register --system ./store.mjs',
      '--system ./store.mjs; to run this file, add --system ./store.mjs',
    ],
    ['test register --system=./store.mjs', '--system=./store.mjs'],
    ['test register --env ssh --nodes a,b', '--env ssh'],
    ['test register --env sim --start-command reboot', '--start-command'],
    ['test register --env sim --startCommand reboot', '--startCommand'],
    ['test register --env docker --base-image other', '--base-image'],
    ['clean --images', 'clean'],
  ])('is rejected if it names other code or machines: %s', async (command, found) => {
    await expect(check(command)).rejects.toThrow(`was not planned on this machine, and has ${found}`);
  });

  it('runs the system that the user names, and no other', async () => {
    await expect(check('test register --system ./store.mjs', './store.mjs')).resolves.toBeUndefined();
    await expect(check('test register --system ./store.mjs', './other.mjs')).rejects.toThrow(
      'remove --system',
    );
  });

  it('is rejected if its directory has symlinks that point outside it', async () => {
    await mkdir(join(directory, 'test'));
    await symlink('test', join(directory, 'latest'));
    await expect(check('test register')).resolves.toBeUndefined();
    await symlink(join(directory, '..', 'not-there'), join(directory, 'test', 'output.txt'));
    await expect(check('test register')).rejects.toThrow(
      'output.txt: is a symbolic link that points outside',
    );
  });
});

it('allows everything in a plan made on this machine', async () => {
  const commands = [['test', 'register', '--env', 'ssh', '--system', './store.mjs']];
  rememberStart(['plan', commands]);
  await refuseForeignPlan({ directory, plan: commands, commands, system: undefined });
});

import { describe, expect, test } from 'vitest';
import { UsageError } from '../../../harness/core/errors.ts';
import type { ProcessWorld } from '../server/host-process.ts';
import type { NodeOptions } from '../server/options.ts';
import { mutantPermission, runMutant } from './run-mutant.ts';

const minimal = ['--id=n1', '--cluster=c', '--listen-client=h:1', '--listen-peer=h:2', '--data=/data'];

/** Returns the options that the node would start with, and the text with which it exits. It never starts completely. */
async function started(args: readonly string[], isAllowed = true) {
  let options: NodeOptions | undefined;
  let lastWords: string | undefined;
  const world = {
    host: { log: () => {} },
    exit: (_code: number, words?: string) => {
      lastWords = words;
    },
  } as unknown as ProcessWorld;
  await runMutant([...minimal, ...args], isAllowed ? { [mutantPermission]: '1' } : {}, world, (parsed) => {
    options = parsed;
    throw new UsageError('enough');
  });
  return { options, lastWords };
}

describe('a node started with --mutant', () => {
  test('is recognized by either form of the flag', async () => {
    const names = [['--mutant=stale-read'], ['--mutant', 'stale-read'], []];
    const all = await Promise.all(names.map((args) => started(args)));
    expect(all.map(({ options }) => options?.mutant)).toEqual(['stale-read', 'stale-read', undefined]);
  });

  test('has the settings under which the bug shows, unless the command line overrides them', async () => {
    const settings = { snapshotEvery: 5, keepEntries: 0, powerLoss: true };
    expect((await started(['--mutant=snapshot-not-synced'])).options).toMatchObject(settings);
    const { options } = await started(['--snapshot-every=70', '--mutant=snapshot-not-synced']);
    expect(options).toMatchObject({ ...settings, snapshotEvery: 70 });
  });

  test('is refused without permission, and if there is no such mutant', async () => {
    expect((await started(['--mutant=stale-read'], false)).lastWords).toBe(
      '--mutant stale-read: requires FAULTLINE_ALLOW_MUTANT=1',
    );
    expect((await started(['--mutant=nonsense'])).lastWords).toMatch(
      /^unknown --mutant nonsense; allowed: stale-read/,
    );
  });
});

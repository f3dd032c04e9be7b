// The stores in testdata/ with their bugs, and how each is set up in a directory of its own.

import { readdirSync, readFileSync } from 'node:fs';
import { cp, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { readBugSets } from '../raft-rules/bug-sets.ts';

export interface Bug {
  /** Such as `go/sealed/3`. It gives nothing away. */
  readonly name: string;
  readonly flags: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Fills the directory with the store, which is `./store.mjs`. */
  readonly setUp: (directory: string) => Promise<void>;
  /** The arguments of a command that convicts it. */
  readonly proof?: readonly string[];
}

export const setNames = ['open', 'sealed', 'earlier', 'correct'] as const;

export type SetName = (typeof setNames)[number];

/** `bench` is harness/bench in the checkout. */
export function readSet(bench: string, set: SetName): readonly Bug[] {
  if (set === 'earlier') return earlierBugs(join(bench, 'raft-rules/testdata'));
  const root = join(bench, 'consensus-bugs/testdata');
  return readdirSync(root).flatMap((store): readonly Bug[] => {
    const source = join(root, store, 'store');
    if (set === 'correct') return [{ name: store, flags: [], env: {}, setUp: (to) => setUp(source, to) }];
    return readdirSync(join(root, store, set)).map((name) => {
      const bug = join(root, store, set, name);
      const { proof } = JSON.parse(readFileSync(join(bug, 'bug.json'), 'utf8')) as Required<
        Pick<Bug, 'proof'>
      >;
      return {
        name: `${store}/${set}/${name}`,
        flags: [],
        env: {},
        proof,
        setUp: (to) => setUp(source, to, bug),
      };
    });
  });
}

async function setUp(store: string, directory: string, patches?: string): Promise<void> {
  await mkdir(directory, { recursive: true });
  await cp(store, directory, { recursive: true });
  const run = execa({ cwd: directory, env: { GIT_CEILING_DIRECTORIES: join(directory, '..') } });
  if (patches !== undefined) {
    await run`git apply ${join(patches, 'bug.patch')}`;
    await cp(patches, directory, { recursive: true });
  }
  if (readdirSync(directory).includes('go.mod')) await run`go build -o server .`;
}

/** A campaign could not turn off the pre-votes of most real stores either. */
function earlierBugs(store: string): readonly Bug[] {
  return Object.values(readBugSets(store))
    .flat()
    .map(({ name }) => ({
      name,
      flags: ['--settings', 'preVote=true'],
      env: { RAFT_BUG: name },
      setUp: (to) => setUp(store, to),
    }));
}

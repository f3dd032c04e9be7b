// The bugs whose findings are kept, and the commands that find them.

import { mutants } from '../../../cluster/built-in/mutants/catalogue.ts';
import type { Mutant } from '../../../cluster/built-in/mutants/mutant.ts';
import { defined } from '../../core/defined.ts';
import { readBugSets } from '../raft-rules/bug-sets.ts';

export interface InjectedBug {
  readonly name: string;
  /** The directory of the store's files, unless it is built in. */
  readonly store?: string;
  /** The environment variables that inject the bug. */
  readonly env: Readonly<Record<string, string>>;
  /** Commands to try in turn, until one of them leaves an invalid run. */
  readonly searches: readonly (readonly string[])[];
}

const searchSeeds = [1, 2, 3];

export function registerBugs(): readonly InjectedBug[] {
  return mutants.map((mutant) => ({
    name: mutant.name,
    env: {},
    searches: searchSeeds.map((seed) => [...testOfMutant(mutant), '--seed', String(seed)]),
  }));
}

/** Not a fuzz campaign, whose trials of the built-in register replay exactly and are kept whole. */
function testOfMutant({ name, workload = 'register', nemesis, unmasking }: Mutant): readonly string[] {
  const { nodes = 3, groups, snapshotEvery } = unmasking;
  const flags = defined({
    env: 'sim',
    mutant: name,
    nemesis: nemesis.join(',') || 'none',
    nodes,
    groups,
    'snapshot-every': snapshotEvery,
    'time-limit': '20s',
    rate: 100,
  });
  return [
    'test',
    workload,
    ...Object.entries(flags).flatMap(([flag, value]) => [`--${flag}`, String(value)]),
  ];
}

/** The bugs in `raft-rules/testdata/tuning.json`. */
export function raftBugs(store: string): readonly InjectedBug[] {
  const system = ['--system', './store.mjs', '--settings', 'preVote=true'];
  return readBugSets(store).tuning.map(({ name }) => ({
    name,
    store,
    env: { RAFT_BUG: name },
    searches: [['fuzz', ...system, '--until-failure', '--for', '60s', '--jobs', '1']],
  }));
}

// Published bugs in versions that can be installed, and how to tell their findings from others. `faultline fuzz` knows nothing of this list.

import { join } from 'node:path';
import type { TrialViolation } from '../../campaigns/fuzz/trial-line.ts';
import { assertionName } from '../../facts/assertions.ts';
import { killsProcess } from '../../nemesis/registry.ts';
import type { Compactions } from './compactions.ts';

/** A violation that a campaign saved. */
export interface ObservedFinding {
  readonly violations: readonly TrialViolation[];
  readonly failedChecks: readonly string[];
  /** The counts of the kv checker, by kind of violation. */
  readonly counts: Readonly<Record<string, number>>;
  readonly faults: readonly string[];
  /** Absent if the run was not saved. */
  readonly compactions?: Compactions;
  /** The output of each node. Absent if the run was not saved. */
  readonly logs?: readonly string[];
}

export interface KnownBug {
  readonly number: number;
  readonly about: string;
  /** Whether the finding has the published symptom, under the faults that the bug needs. */
  readonly matches: (finding: ObservedFinding) => boolean;
}

export interface Package {
  readonly from: 'debian' | 'conda-forge';
  readonly name: string;
  /** The beginning of the version. */
  readonly version: string;
}

export interface Campaign {
  readonly name: string;
  readonly package: Package;
  /** The npm packages, with exact versions, that an adapter in redis-clients/ needs. */
  readonly libraries?: readonly string[];
  /** The arguments of `faultline fuzz` that say which system is tested. */
  readonly system: readonly string[];
  readonly bugs: readonly KnownBug[];
  /** The Go template in harness/templates/ that is tested, built with Debian's libraries. */
  readonly goTemplate?: string;
  /** The system refuses to run as root. */
  readonly needsUser?: true;
  /** The version has these bugs fixed, so none may be found. */
  readonly isFixed?: true;
}

/** `pattern` must be the store's own output, which the violation quotes. */
const printed = ({ violations }: ObservedFinding, pattern: RegExp): boolean =>
  violations.some(({ sentence }) => pattern.test(sentence));
const is = ({ violations }: ObservedFinding, ...wanted: string[]): boolean =>
  violations.some(({ signature }) => wanted.includes(signature));
const failedAssertion = (found: ObservedFinding, message: string): boolean =>
  is(found, assertionName(message));
const involvesProgress = (found: ObservedFinding): boolean =>
  is(found, 'watch: overtaken') || found.violations.some(({ event }) => event?.type === 'progress');
const has = ({ counts }: ObservedFinding, kind: string): boolean => (counts[kind] ?? 0) > 0;
const had = ({ faults }: ObservedFinding, ...names: string[]): boolean =>
  names.some((name) => faults.includes(name));
const hadCrash = ({ faults }: ObservedFinding): boolean => faults.some(killsProcess);
const wrongAnswers = ({ failedChecks }: ObservedFinding): boolean =>
  failedChecks.some((name) => ['linearizable', 'set', 'counter'].includes(name));

const lostRevision = (found: ObservedFinding): boolean =>
  hadCrash(found) && (has(found, 'decreased') || has(found, 'conflicting'));

/** How the event that a watch skipped relates to the compactions. Without a saved run, only its type can tell. */
function skippedEvent({
  violations,
  compactions,
}: ObservedFinding): 'delete at a compaction' | 'before a compaction' | undefined {
  const { event } = violations.find(({ signature }) => signature === 'watch: missed') ?? {};
  if (event?.revision === undefined) return undefined;
  const revision = Number(event.revision);
  if (event.type === 'delete' && (compactions?.revisions.includes(revision) ?? true))
    return 'delete at a compaction';
  return (compactions?.revisions.some((compacted) => compacted > revision) ?? true)
    ? 'before a compaction'
    : undefined;
}

const etcdBugs: readonly KnownBug[] = [
  {
    number: 1,
    about: '#18089: a watch misses a delete at the compacted revision',
    matches: (found) => skippedEvent(found) === 'delete at a compaction',
  },
  {
    number: 2,
    about: '#15271: a watch goes back in time after a snapshot',
    matches: (found) => has(found, 'duplicated') || (has(found, 'unordered') && !involvesProgress(found)),
  },
  {
    number: 3,
    about: '#15220: a progress notification overtakes events',
    matches: (found) => has(found, 'overtaken'),
  },
  {
    number: 4,
    about: '#17529: a slow watcher loses events after a compaction',
    matches: (found) => skippedEvent(found) === 'before a compaction',
  },
  {
    number: 5,
    about: '#17780: the revision decreases after a crash during a compaction',
    matches: (found) => lostRevision(found) && found.compactions?.lostRevisionOfDelete === true,
  },
  {
    number: 6,
    about: '#20221: a watch on a future revision returns old events',
    matches: (found) => has(found, 'early'),
  },
  {
    number: 7,
    about: '#20418: a stale read after a pause',
    matches: (found) =>
      had(found, 'pause', 'freeze') &&
      !found.compactions?.lostRevisionOfDelete &&
      !has(found, 'conflicting') &&
      (has(found, 'stale') || has(found, 'decreased') || is(found, 'stale-read')),
  },
];

const lostWrite: KnownBug = {
  number: 8,
  about: '#14370: a single node loses an acknowledged write in a crash',
  matches: (found) =>
    hadCrash(found) &&
    !found.compactions?.lostRevisionOfDelete &&
    (wrongAnswers(found) || lostRevision(found)),
};

const serializability: KnownBug = {
  number: 9,
  about: 'G2-item under serializable isolation',
  matches: (found) => is(found, 'G2-item'),
};

const pysyncobjBugs: readonly KnownBug[] = [
  {
    number: 10,
    about: '#84, #201: term and vote are not persisted',
    matches: (found) => hadCrash(found) && is(found, 'invariant: term-lost', 'invariant: two-leaders'),
  },
  {
    number: 11,
    about: '#84: the memory-mapped journal is never synced',
    matches: (found) => had(found, 'power') && printed(found, /struct\.error|cannot mmap an empty file/),
  },
  {
    number: 12,
    about: '#166: the commit index decreases',
    matches: (found) =>
      is(found, 'invariant: commitIndex-decreased') ||
      failedAssertion(found, 'the commit index never decreases'),
  },
  {
    number: 13,
    about: '#169: the leader commits entries of an older term',
    matches: (found) => failedAssertion(found, 'a leader commits only entries of its term'),
  },
  {
    number: 14,
    about: '#167: the match index decreases',
    matches: (found) => failedAssertion(found, 'a match index never decreases'),
  },
];

const keepsInstallingSnapshots = ({ logs = [] }: ObservedFinding): boolean =>
  logs.some((log) => log.split('Installed remote snapshot').length > 100);

const hashicorpRaftBugs: readonly KnownBug[] = [
  {
    number: 18,
    about: '#695: a heartbeat races with the main loop',
    // A candidate that is set back to its old term accepts entries which its vote request, sent after them, does not have.
    matches: (found) =>
      is(found, 'invariant: term-decreased', 'invariant: diverged') ||
      printed(found, /had stored entry \d+ of term \d+, and then asked for votes/),
  },
  {
    number: 19,
    about: '#696: a leadership transfer never ends',
    matches: (found) => had(found, 'transfer') && printed(found, /did not recover/),
  },
  {
    number: 20,
    about: '#697: a deposed leader installs snapshots forever',
    matches: (found) =>
      printed(found, /did not catch up.* was sent (a snapshot|[\d,]{3,} snapshot messages)/) ||
      (printed(found, /healthy majority served nothing|did not recover/) && keepsInstallingSnapshots(found)),
  },
];

const failedProperty = ({ violations }: ObservedFinding, name: string): boolean =>
  violations.some(({ signature }) => signature.includes(name));

const stuckWorker: KnownBug = {
  number: 15,
  about: '#4585: a worker takes no more jobs after Redis was unreachable',
  matches: (found) => failedProperty(found, 'every accepted job runs'),
};

const retakenLock: KnownBug = {
  number: 16,
  about: '#175: a refresh takes an expired lock again',
  matches: (found) => failedProperty(found, 'one holder at a time'),
};

const resentCommand: KnownBug = {
  number: 17,
  about: 'a command whose reply was lost is applied twice',
  matches: (found) => (hadCrash(found) || had(found, 'reset')) && wrongAnswers(found),
};

/** Each has a project in `cache`, with a copy of the adapters and its own libraries. */
function redisClientCampaigns(cache: string): readonly Campaign[] {
  const campaign = (
    name: string,
    bug: KnownBug,
    libraries: readonly string[],
    adapter: string,
    ...flags: string[]
  ): Campaign => ({
    name,
    package: { from: 'debian', name: 'redis-server', version: '5:7.0' },
    libraries,
    system: ['--system', join(cache, name, adapter), ...flags],
    bugs: [bug],
  });
  // ioredis 6 hides BullMQ's bug.
  const jobs = (version: string) =>
    campaign(`bullmq-${version}`, stuckWorker, [`bullmq@${version}`, 'ioredis@5.11.1'], 'jobs.mjs');
  const mutex = (version: string) =>
    campaign(
      `redis-semaphore-${version}`,
      retakenLock,
      [`redis-semaphore@${version}`, 'ioredis@6.2.0'],
      'mutex.mjs',
    );
  const counter = (name: string, resend: boolean) =>
    campaign(name, resentCommand, ['ioredis@6.2.0'], 'counter.mjs', '--settings', `resend=${resend}`);
  return [
    jobs('6.1.2'),
    { ...jobs('6.9.0'), isFixed: true },
    mutex('5.3.0'),
    { ...mutex('5.8.0'), isFixed: true },
    counter('ioredis-6.2.0', true),
    { ...counter('ioredis-6.2.0-no-resend', false), isFixed: true },
  ];
}

export interface Directories {
  /** This directory in the checkout, which has the adapters. */
  readonly sources: string;
  /** Where packages are installed. */
  readonly cache: string;
}

export function campaigns({ sources, cache }: Directories): readonly Campaign[] {
  const etcd = { from: 'debian', name: 'etcd-server', version: '3.4.23' } as const;
  const singleEtcd = { system: ['--system', 'etcd', '--nodes', '1'], bugs: [lostWrite] };
  // Standbys answer reads late by design, so one server is tested.
  const postgres = {
    system: ['--system', 'postgres-serializable', '--nodes', '1'],
    bugs: [serializability],
    needsUser: true as const,
  };
  const conda = (name: string, version: string) => ({
    name: `${name}-${version}`,
    package: { from: 'conda-forge', name, version } as const,
  });
  return [
    { name: 'etcd-3.4.23', package: etcd, system: ['--system', 'etcd'], bugs: etcdBugs },
    { ...conda('etcd', '3.4.16'), ...singleEtcd },
    { name: 'etcd-3.4.23-single', package: etcd, ...singleEtcd, isFixed: true },
    { ...conda('postgresql', '12.3'), ...postgres },
    {
      name: 'postgresql-15',
      package: { from: 'debian', name: 'postgresql-15', version: '15.' },
      ...postgres,
      isFixed: true,
    },
    {
      name: 'pysyncobj-0.3.11',
      package: { from: 'debian', name: 'python3-pysyncobj', version: '0.3.11' },
      system: ['--system', join(sources, 'pysyncobj/store.mjs'), '--first-start-loss'],
      bugs: pysyncobjBugs,
    },
    ...redisClientCampaigns(cache),
    {
      name: 'hashicorp-raft-1.1.2',
      // It depends on Debian's version of hashicorp/raft.
      package: {
        from: 'debian',
        name: 'golang-github-hashicorp-raft-boltdb-dev',
        version: '0.0~git20171010',
      },
      goTemplate: 'hashicorp-raft',
      system: ['--system', join(cache, 'hashicorp-raft-1.1.2/store.mjs')],
      bugs: hashicorpRaftBugs,
    },
  ];
}

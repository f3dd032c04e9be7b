// Derives a store's test from a `faultline fuzz` seed. Pure.

import { Stream } from '../../../core/random.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import { valuesToArgv } from '../../../plan/flags/flag-values.ts';
import { flagsFromConfig } from '../../../plan/settings/config-flags.ts';
import { pickWeighted } from '../../../run/generator/parallel.ts';

export interface SearchedWorkload {
  readonly name: string;
  /** The directory of its runs in a corpus. */
  readonly series?: string;
  /** The number of different calls that it makes on this store. */
  readonly calls?: number;
  /** It can be checked during the run. */
  readonly endsEarly?: boolean;
}

export interface StoreSearch {
  readonly system: string;
  /** `sim` by default. */
  readonly environment?: string;
  readonly workloads: readonly SearchedWorkload[];
  /** Workloads that the store serves but that cannot run, each with its reason. */
  readonly leftOut?: readonly string[];
  /** The faults that tests draw from. */
  readonly faults: readonly string[];
  /** The faults that find the most bugs. */
  readonly frequent: readonly string[];
  /** If absent, the cluster size is random. */
  readonly nodes?: string;
  /** Arguments that every test gets, such as those that state the store's guarantees. */
  readonly fixedArgs?: readonly string[];
  /** Its nodes must not all lose power at once. */
  readonly syncsLater?: boolean;
  /** The values to draw from, by setting. */
  readonly settings?: Readonly<Record<string, readonly string[]>>;
  /** Its clients can switch to other nodes, and no guarantee depends on which node they use. */
  readonly canFollowLeader?: boolean;
}

export interface DrawnTest {
  readonly workload: SearchedWorkload;
  readonly seed: number;
  /** `true` for a flag without a value. */
  readonly flags: Readonly<Record<string, string | true>>;
}

const valueFlags =
  'nodes nemesis nemesis-interval time-limit warm-up rate concurrency op-timeout values ops-per-key settings'.split(
    ' ',
  );
const switchFlags = ['wait-for-resume', 'reread-keys', 'follow-leader'];

/** The targets that these faults use in most tests, because they find the most bugs. */
const bestTargets: Readonly<Record<string, readonly string[]>> = {
  partition: ['leader', 'each-leader'],
  power: ['all'],
  pause: ['leader', 'leader', 'leader'],
  kill: ['leader', 'all'],
};

/**
 * For damage in the middle of a log. Most writes are the last one of their key, so that a lost one stays visible. Few operations
 * leave time for more changes of the leader, and keep a new leader's log shorter than the old leader's.
 */
const forOldData = { 'time-limit': '40s', rate: '25', 'ops-per-key': '4' };

/** For races between clients, which need many operations in flight at once. It has as many operations as other tests, in less time. */
const forContention = { 'nemesis-interval': '10ms..1s', 'time-limit': '3s', rate: '600', concurrency: '12' };
const transactional = ['append', 'wr', 'bank'];

/** The arguments of `faultline`. Each choice has a stream, so that a new choice does not change the others. */
export function drawTest(search: StoreSearch, seed: number): readonly string[] {
  const { nodes } = search;
  const stream = Stream.of(seed).fork('store test');
  const oneOf = (what: string, choices: readonly string[]): string =>
    choices[Math.floor(stream.fork(what).draw(0) * choices.length)] ?? '';
  const workload = drawWorkload(search.workloads, stream);
  const drawn = drawFaults(search, seed, stream).map((fault) => {
    const isExcused = nodes === '1' || (fault === 'power' && search.syncsLater === true);
    const targets = isExcused ? [] : (bestTargets[fault] ?? []);
    return oneOf(`aim ${fault}`, [...targets.map((target) => `${fault}:${target}`), fault]);
  });
  // Small clusters are faster.
  const size = nodes ?? (drawn.length < 2 ? '3' : oneOf('nodes', ['3', '3', '5']));
  const hasPause = drawn.some(isPause);
  // A stale leader is exposed only if requests are waiting when it resumes, which takes many calls from clients pinned to
  // their node.
  const checksOldData = workload.name === 'register' && !hasPause && stream.fork('old data').draw(0) < 1 / 2;
  const contendedShare = transactional.includes(workload.name) ? 1 / 2 : 1 / 4;
  const isContended = workload.name !== 'register' && stream.fork('contention').draw(0) < contendedShare;
  const waits = hasPause && stream.fork('wait for resume').draw(0) < 3 / 4;
  const settings = Object.entries(search.settings ?? {}).map(
    ([name, values]) => `${name}=${oneOf(`setting ${name}`, values)}`,
  );
  const flags: DrawnTest['flags'] = {
    nodes: size,
    nemesis: drawn.length === 0 ? 'none' : drawn.join(','),
    'nemesis-interval': oneOf('interval', intervalsFor(drawn)),
    // A start takes as much CPU time as ten simulated seconds.
    'time-limit': '20s',
    'warm-up': '500ms',
    rate: '80',
    // With one client more than nodes, some nodes only get reads. A deposed leader that gets a write often notices, and answers no more.
    concurrency: oneOf('concurrency', ['2n', '2n', String(Number(size) + 1)]),
    // Clients that wait on a stale leader neither write to the new one nor read stale data. Longer timeouts expose what the
    // store does with requests that it retries.
    'op-timeout': oneOf('timeout', drawn.length < 2 ? ['300ms', '500ms', '1s'] : ['300ms', '1s', '3s']),
    values: oneOf('values', ['unique', 'unique', 'unique', 'small']),
    ...(checksOldData && forOldData),
    ...(isContended && forContention),
    ...(settings.length > 0 && { settings: settings.join(',') }),
    ...(waits && { 'wait-for-resume': true }),
    ...(checksOldData && { 'reread-keys': true }),
    ...(checksOldData && search.canFollowLeader === true && { 'follow-leader': true }),
  };
  return testArgv(search, { workload, seed, flags });
}

export function testArgv(search: StoreSearch, { workload, seed, flags }: DrawnTest): readonly string[] {
  return [
    'test',
    workload.name,
    ...valuesToArgv({
      env: search.environment ?? 'sim',
      system: search.system,
      ...flags,
      seed: String(seed),
    }),
    ...(search.fixedArgs ?? []),
    '--stop-on-crash',
    ...(workload.endsEarly === true ? ['--fail-fast'] : []),
  ];
}

/** The flags of a saved test that `drawTest` chooses. None of them names code or files. */
export function drawnFlagsOf(config: SavedConfig): DrawnTest['flags'] {
  return Object.fromEntries(
    Object.entries(flagsFromConfig(config)).flatMap(([flag, value]) =>
      value !== false && [...switchFlags, ...valueFlags].includes(flag) ? [[flag, value]] : [],
    ),
  );
}

/** A workload with many different calls has more to exercise, and gets more trials. */
function drawWorkload(workloads: readonly SearchedWorkload[], stream: Stream): SearchedWorkload {
  const weights = workloads.map(({ calls = 0 }) => Math.max(3, calls));
  return workloads[pickWeighted(weights, stream.fork('workload').draw(0))] as SearchedWorkload;
}

function isPause(fault: string): boolean {
  return fault.startsWith('pause');
}

/** Some bugs need several faults within one election timeout; others, such as two leaders, need a fault that outlasts it. */
function intervalsFor(faults: readonly string[]): readonly string[] {
  if (faults.includes('crash-voter')) return ['10ms..2s'];
  // A pause shows most once another leader has written. Common libraries take up to three seconds to elect one.
  return isPause(faults[0] ?? '') ? ['10ms..3s', '10ms..6s', '10ms..6s'] : ['10ms..1s', '10ms..3s'];
}

/**
 * Seeds rotate through the primary fault: each frequent fault in turn, then a random one. It runs alone in the first round,
 * with one other fault in the second, with two in the third, and then alone again.
 */
function drawFaults({ faults, frequent }: StoreSearch, seed: number, stream: Stream): readonly string[] {
  const turns = frequent.length + 1;
  const first = frequent[(seed - 1) % turns];
  const rank = (fault: string): number => {
    if (fault === first) return 0;
    const draw = stream.fork(`fault ${fault}`).draw(0);
    return first !== undefined && frequent.includes(fault) ? draw / 4 : draw;
  };
  const count = 1 + (Math.floor((seed - 1) / turns) % 3);
  return faults.toSorted((a, b) => rank(a) - rank(b)).slice(0, count);
}

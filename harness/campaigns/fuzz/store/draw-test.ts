// Derives a store's test from a `faultline fuzz` seed. Pure.

import { Stream } from '../../../core/random.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import { valuesToArgv } from '../../../plan/flags/flag-values.ts';
import { flagsFromConfig } from '../../../plan/settings/config-flags.ts';
import { faultTraits } from '../../../run/nemesis/registry.ts';
import { type Combination, drawCombination } from './draw-combination.ts';
import type { SearchedWorkload, StoreSearch } from './search-space.ts';

export interface DrawnTest {
  readonly workload: SearchedWorkload;
  readonly seed: number;
  /** `true` for a flag without a value. */
  readonly flags: Readonly<Record<string, string | true>>;
}

const valueFlags =
  'nodes nemesis nemesis-interval time-limit warm-up rate concurrency op-timeout values ops-per-key settings skip-calls'.split(
    ' ',
  );
const switchFlags = ['wait-for-resume', 'reread-keys', 'follow-leader', 'keep-connections'];

/** The targets that these faults use in most tests, because they find the most bugs. */
const bestTargets: Readonly<Record<string, readonly string[]>> = {
  partition: ['leader', 'each-leader'],
  power: ['all'],
  pause: ['leader', 'leader', 'leader'],
  kill: ['leader', 'all'],
};

/** Each has about the same number of operations. A start takes as much CPU time as ten simulated seconds. */
const loads = {
  steady: { 'time-limit': '20s', rate: '80' },
  /** Leaves time for more faults, and keeps a new leader's log shorter than the old leader's. */
  sparse: { 'time-limit': '40s', rate: '25' },
  /** For races between clients, which need many operations in flight at once. */
  burst: { 'time-limit': '3s', rate: '600', concurrency: '12', 'nemesis-interval': '10ms..1s' },
  long: { 'time-limit': '45s', rate: '40', 'nemesis-interval': '10ms..3s' },
};

/** Their calls consist of several requests, and conflict with each other. */
const transactional = ['append', 'wr', 'bank'];

/** The arguments of `faultline`. Each choice has a stream, so that a new choice does not change the others. */
export function drawTest(search: StoreSearch, seed: number): readonly string[] {
  const combination = drawCombination(search, seed);
  const { workload, faults, nodes, settings } = combination;
  const stream = Stream.of(seed).fork('store test');
  const oneOf = <T>(what: string, choices: readonly T[]): T => stream.fork(what).source().pick(choices);
  const chance = (what: string, share: number): boolean => stream.fork(what).draw(0) < share;
  const nemesis = faults.map((fault) => {
    const isUntargeted = nodes === '1' || (fault === 'power' && search.syncsLater === true);
    const targets = isUntargeted || combination.isLong ? [] : (bestTargets[fault] ?? []);
    return oneOf(`aim ${fault}`, [...targets.map((target) => `${fault}:${target}`), fault]);
  });
  const load = drawLoad(combination, chance);
  const skippedShare = combination.isFirst ? 0 : oneOf('skipped share', [0, 0, 1 / 3, 1 / 2]);
  const skipped = workload.skippableCalls?.filter((f) => chance(`skip ${f}`, skippedShare)) ?? [];
  // A stale leader is exposed only if requests from clients that stay with it are waiting when it resumes.
  const waits = faults.includes('pause') && chance('wait for resume', 3 / 4);
  // When most writes are the last one of their key, a lost one stays visible.
  const rereads = workload.name === 'register' && !waits && (load === 'sparse' || load === 'long');
  // After an error, a transaction may still be open, and the adapter may rely on closing the connection to abort it.
  const canKeepConnections = search.canKeepConnections === true && !transactional.includes(workload.name);
  const flags: DrawnTest['flags'] = {
    nodes,
    nemesis: nemesis.join(',') || 'none',
    'nemesis-interval': oneOf('interval', intervalsFor(faults)),
    'warm-up': '500ms',
    // With one client more than nodes, some nodes only get reads. A deposed leader that gets a write often notices, and stops answering.
    concurrency: oneOf('concurrency', ['2n', '2n', String(Number(nodes) + 1)]),
    // Clients that wait on a stale leader neither write to the new one nor read stale data. Longer timeouts expose what the
    // store does with requests that it retries.
    'op-timeout': oneOf('timeout', ['300ms', '1s', faults.length < 2 ? '500ms' : '3s']),
    values: oneOf('values', ['unique', 'unique', 'unique', 'small']),
    ...loads[load],
    ...(settings.length > 0 && { settings: settings.map((entry) => entry.join('=')).join(',') }),
    ...(skipped.length > 0 && { 'skip-calls': skipped.join(',') }),
    ...(waits && { 'wait-for-resume': true }),
    ...(rereads && { 'ops-per-key': '4', 'reread-keys': true }),
    ...(rereads && search.canFollowLeader === true && { 'follow-leader': true }),
    ...(canKeepConnections && chance('keep connections', 1 / 3) && { 'keep-connections': true }),
  };
  return testArgv(search, { workload, seed, flags });
}

function drawLoad(
  { workload, faults, isLong, isFirst }: Combination,
  chance: (what: string, share: number) => boolean,
): keyof typeof loads {
  if (isLong) return 'long';
  if (isFirst) return 'steady';
  // A burst is too short for many faults.
  const [maxFaults, share] = transactional.includes(workload.name) ? [3, 2 / 3] : [2, 1 / 4];
  if (faults.length <= maxFaults && chance('burst', share)) return 'burst';
  return chance('sparse', 1 / 3) ? 'sparse' : 'steady';
}

/** Some bugs need several faults within one election timeout; others, such as two leaders, need a fault that outlasts it. */
function intervalsFor(faults: readonly string[]): readonly string[] {
  // A pause shows most once another leader has written. Common libraries take up to three seconds to elect one.
  if (faults.some((fault) => faultTraits(fault).effect === 'pauses'))
    return ['10ms..3s', '10ms..6s', '10ms..6s'];
  return faults.length < 3 ? ['10ms..1s', '10ms..3s'] : ['10ms..2s', '10ms..3s'];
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

// Derives a store's test from a `faultline fuzz` seed. Pure.

import { Stream } from '../../../core/random.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import { faultTraits } from '../../../run/nemesis/registry.ts';
import { type Combination, drawCombination } from './draw-combination.ts';
import { drawTargets } from './draw-targets.ts';
import { nodeCount, type SearchedWorkload, type StoreSearch, type TrialConfig } from './search-space.ts';

/** The settings that a seed chooses. None of them names code or files. */
export const drawnSettings = [
  'nodes',
  'nemesis',
  'nemesisIntervalMs',
  'shortestWaitMs',
  'timeLimitMs',
  'warmUpMs',
  'rate',
  'concurrency',
  'opTimeoutMs',
  'values',
  'opsPerKey',
  'settings',
  'skipCalls',
  'waitForResume',
  'rereadKeys',
  'followLeader',
  'keepConnections',
] as const;

export type DrawnSettings = Pick<SavedConfig, (typeof drawnSettings)[number]>;

/** Each has about the same number of operations. A start takes as much CPU time as ten simulated seconds. */
const loads = {
  steady: { timeLimitMs: 20_000, rate: 80 },
  /** Leaves time for more faults, and keeps a new leader's log shorter than the old leader's. */
  sparse: { timeLimitMs: 40_000, rate: 25 },
  /** For races between clients, which need many operations in flight at once. */
  burst: { timeLimitMs: 3_000, rate: 600, concurrency: 12, nemesisIntervalMs: 1_000 },
  long: { timeLimitMs: 45_000, rate: 40, nemesisIntervalMs: 3_000 },
} satisfies Record<string, DrawnSettings>;

/** Their calls consist of several requests, and conflict with each other. */
const transactional = ['append', 'wr', 'bank'];

/** Each choice has a stream, so that a new choice does not change the others. */
export function drawTest(search: StoreSearch, seed: number): TrialConfig {
  const combination = drawCombination(search, seed);
  const { workload, faults, nodes, settings } = combination;
  const stream = Stream.of(seed).fork('store test');
  const oneOf = <const T>(what: string, choices: readonly T[]): T => stream.fork(what).source().pick(choices);
  const chance = (what: string, share: number): boolean => stream.fork(what).draw(0) < share;
  const nemesis = drawTargets(search, combination, stream);
  const load = drawLoad(combination, chance);
  const skippedShare = combination.isFirst ? 0 : oneOf('skipped share', [0, 0, 1 / 3, 1 / 2]);
  const skipped = workload.skippableCalls?.filter((f) => chance(`skip ${f}`, skippedShare)) ?? [];
  // A stale leader is exposed only if requests from clients that stay with it are waiting when it resumes.
  const waits = faults.includes('pause') && chance('wait for resume', 3 / 4);
  // When most writes are the last one of their key, a lost one stays visible.
  const rereads = workload.name === 'register' && !waits && (load === 'sparse' || load === 'long');
  // After an error, a transaction may still be open, and the adapter may rely on closing the connection to abort it.
  const canKeepConnections = search.canKeepConnections === true && !transactional.includes(workload.name);
  return trialConfig(search, workload, seed, {
    nodes,
    nemesis: nemesis.length === 0 ? ['none'] : nemesis,
    shortestWaitMs: 10,
    nemesisIntervalMs: oneOf('interval', intervalsFor(faults)),
    warmUpMs: 500,
    // With one client more than nodes, some nodes only get reads. A deposed leader that gets a write often notices, and stops answering.
    concurrency: oneOf('concurrency', ['2n', '2n', nodeCount(nodes) + 1]),
    // Clients that wait on a stale leader neither write to the new one nor read stale data. Longer timeouts expose what the
    // store does with requests that it retries.
    opTimeoutMs: oneOf('timeout', [300, 1_000, faults.length < 2 ? 500 : 3_000]),
    values: oneOf('values', ['unique', 'unique', 'unique', 'small']),
    ...loads[load],
    ...(settings.length > 0 && { settings: settings.map((entry) => entry.join('=')).join(',') }),
    skipCalls: skipped,
    ...(waits && { waitForResume: true }),
    ...(rereads && { opsPerKey: 4, rereadKeys: true }),
    ...(rereads && search.canFollowLeader === true && { followLeader: true }),
    ...(canKeepConnections && chance('keep connections', 1 / 3) && { keepConnections: true }),
  });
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
function intervalsFor(faults: readonly string[]): readonly number[] {
  // A pause shows most once another leader has written. Common libraries take up to three seconds to elect one.
  if (faults.some((fault) => faultTraits(fault).effect === 'pauses')) return [3_000, 6_000, 6_000];
  return faults.length < 3 ? [1_000, 3_000] : [2_000, 3_000];
}

/** Adds what all tests of the campaign have in common. */
export function trialConfig(
  search: StoreSearch,
  workload: SearchedWorkload,
  seed: number,
  { skipCalls = [], ...drawn }: DrawnSettings,
): TrialConfig {
  const skipped = [...new Set([...(workload.skippedCalls ?? []), ...skipCalls])];
  return {
    workload: workload.name,
    ...drawn,
    ...(skipped.length > 0 && { skipCalls: skipped }),
    ...search.fixed,
    stopOnCrash: true,
    ...(workload.endsEarly === true && { failFast: true }),
    seed,
  };
}

// One trial of the fuzzer: everything that is decided before the run, drawn from a seed and small enough to save.

import * as v from 'valibot';
import type { Mutant } from '../../../../../cluster/built-in/mutants/mutant.ts';
import { eventFaultNames } from '../../../../../cluster/built-in/simulator/faults/registry.ts';
import { featureNames } from '../../../../../cluster/built-in/simulator/features/check-feature.ts';
import { Stream } from '../../../../core/random.ts';
import { drawFaults } from './draw-faults.ts';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const positive = v.pipe(v.number(), v.safeInteger(), v.minValue(1));

/** Plain data, so that a file can hold it. The same data gives the same run. */
export const trialShape = v.object({
  seed: count,
  nodes: positive,
  concurrency: positive,
  /** Operations per second, all clients together. */
  rate: v.pipe(v.number(), v.gtValue(0)),
  timeLimitMs: positive,
  nemesis: v.pipe(v.array(v.string()), v.readonly()),
  nemesisIntervalMs: positive,
  values: v.picklist(['unique', 'small']),
  opsPerKey: positive,
  opTimeoutMs: positive,
  /** How often the network and the disks misbehave without faults. */
  world: v.picklist(['calm', 'rough']),
  /** Applied entries between snapshots; by default as in the program, like all optional numbers below. */
  snapshotEvery: v.exactOptional(positive),
  /** Number of entries before a snapshot that stay in the log. */
  keepEntries: v.exactOptional(count),
  /** Length of the chunks of a snapshot, in UTF-16 units. */
  chunkLength: v.exactOptional(positive),
  /** Size of a log file; 256 KiB by default. */
  segmentBytes: v.exactOptional(positive),
  /** Append-only lists; registers by default. */
  workload: v.exactOptional(v.literal('list')),
  /** Deletes take the place of some changes of the registers. */
  hasDeletes: v.exactOptional(v.literal(true)),
  /** Clients retry commands without a reply; by default each command is sent once. */
  repeating: v.exactOptional(
    v.object({
      /** Idle time after which a session expires. */
      idleMs: positive,
      /** Timeout of one attempt. */
      patienceMs: positive,
      /** Percentage of replies that the client drops. */
      lostPercent: v.pipe(count, v.maxValue(99)),
    }),
  ),
  /** Clients request lease reads. */
  leases: v.exactOptional(v.literal('all')),
  mutant: v.exactOptional(v.string()),
  /** Runs with the settings that reveal the mutant, but without its bug. */
  isControl: v.exactOptional(v.boolean()),
  /** Frames between nodes are often delayed, duplicated or reordered. */
  isLate: v.exactOptional(v.boolean()),
  /** Some disk syncs take half a second. */
  isStalling: v.exactOptional(v.boolean()),
  /** Triggered faults. */
  events: v.exactOptional(v.pipe(v.array(v.picklist(eventFaultNames)), v.readonly())),
  eventPauseMs: v.exactOptional(positive),
  /** The nodes that stay broken when all faults are healed; by default none. */
  core: v.exactOptional(v.picklist(['any', 'deaf leader'])),
  /** What a triggered crash stops: the program, or the power of its machine. */
  crash: v.exactOptional(v.picklist(['kill', 'power'])),
  /** The feature to check after the run. */
  feature: v.exactOptional(v.picklist(featureNames)),
});

export type Trial = Readonly<v.InferOutput<typeof trialShape>>;
export type RetryOptions = Readonly<NonNullable<Trial['repeating']>>;

/** Each choice uses its own random stream, so that a new choice does not change the others. */
export function drawTrial(seed: number, mutant?: Mutant): Trial {
  const stream = Stream.of(seed).fork('trial');
  const draw = (what: string): number => stream.fork(what).draw(0);
  const oneOf = <T>(what: string, choices: readonly [T, ...T[]]): T =>
    choices[Math.floor(draw(what) * choices.length)] ?? choices[0];
  const { conditions = [], ...unmasking } = mutant?.unmasking ?? {};
  const { nemesis, events } = drawFaults(draw, mutant);
  const isLate = draw('late') < (conditions.includes('late messages') ? 0.6 : 0.1);
  const isStalling = draw('stalls') < (conditions.includes('slow syncs') ? 0.9 : 0.1);
  const needsDeafLeader = conditions.includes('one-way cut');
  // Without the bug too, a mutant may have leaders that never step down, and a deaf one would block all elections.
  const isDeaf = needsDeafLeader || (mutant === undefined && draw('deaf') < 0.2);
  const nodes = unmasking.nodes ?? oneOf('nodes', [3, 3, 3, 5]);
  const isList = draw('lists') < 0.5;
  const repeats = draw('repeats') < (conditions.includes('sessions') ? 0.9 : 0.3);
  const optional = {
    snapshotEvery: unmasking.snapshotEvery ?? oneOf('snapshots', [undefined, 5, 40]),
    // With a thousand entries kept behind a snapshot, runs this short would never send one.
    keepEntries: unmasking.keepEntries ?? oneOf('kept entries', [undefined, 0, 0, 3]),
    // Each chunk costs a round trip. With late messages, hundreds of chunks would take longer than the last phase.
    chunkLength: oneOf('chunks', [undefined, undefined, isLate ? 400 : 100, 400]),
    segmentBytes: unmasking.segmentBytes ?? oneOf('segments', [undefined, undefined, 1024, 4096]),
    workload: isList ? ('list' as const) : undefined,
    // No mutant breaks deletes, and each is known to show at certain seeds.
    hasDeletes: (!isList && mutant === undefined && draw('deletes') < 0.5) || undefined,
    repeating: repeats
      ? {
          idleMs: oneOf('idle', [60_000, 60_000, 3_000, 500, 100]),
          // With late messages or slow syncs, a shorter timeout would almost never see a reply.
          patienceMs: isLate || isStalling ? 500 : oneOf('patience', [60, 150, 500]),
          lostPercent: oneOf('lost', [5, 20, 40]),
        }
      : undefined,
    // Lease reads are correct while the drift between monotonic clocks stays below the bound.
    leases:
      mutant === undefined && !nemesis.includes('monotonic')
        ? oneOf('leases', [undefined, 'all' as const])
        : undefined,
    mutant: mutant?.name,
    isLate: isLate || undefined,
    isStalling: isStalling || undefined,
    core: isDeaf ? ('deaf leader' as const) : draw('core') < 0.5 ? ('any' as const) : undefined,
  };
  return {
    seed,
    nodes,
    concurrency: nodes * oneOf('threads', [2, 2, 4]),
    // Operations take most of the running time, and low rates find as much. A few bugs in reads need a hundred operations per
    // second.
    rate: oneOf('rate', [25, 50, 100]),
    timeLimitMs: oneOf('time', [4_000, 6_000, 10_000]),
    nemesis,
    // With a shorter interval, a strobed clock is healed before its effect is observed.
    nemesisIntervalMs: Math.max(oneOf('interval', [400, 800, 1_500]), nemesis.includes('clock') ? 800 : 0),
    values: oneOf('values', ['unique', 'unique', 'small']),
    opsPerKey: isList ? oneOf('items', [20, 60]) : oneOf('ops per key', [60, 200]),
    opTimeoutMs: repeats ? oneOf('long timeout', [2_000, 4_000]) : oneOf('timeout', [300, 1_000]),
    world: oneOf('world', ['calm', 'rough']),
    events,
    eventPauseMs: oneOf('event pause', [60, 150, 500]),
    crash: unmasking.powerLoss === true ? 'power' : oneOf('crash', ['kill', 'kill', 'power']),
    ...withoutUndefined(optional),
  };
}

type Present<T> = { [K in keyof T]?: Exclude<T[K], undefined> };

function withoutUndefined<T extends object>(fields: T): Present<T> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Present<T>;
}

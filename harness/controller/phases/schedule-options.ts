// What the phases of a run are made from.

import type { Json } from '../../../checkers/json.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Stream } from '../../core/random.ts';
import type { Role } from '../../core/roles.ts';
import type { PlannedAdditions } from '../../facts/additions.ts';
import type { LapSize } from '../../facts/lap-size.ts';
import type { OpGenerator, Wrapper } from '../../generator/generator.ts';
import type { Workload } from '../../generator/workload.ts';
import type { Fault } from '../../nemesis/nemesis.ts';
import type { OutageOptions } from '../../nemesis/outages.ts';
import type { RepeatedRead } from '../../verdict/live.ts';
import type { Executor } from '../script/executor.ts';

export interface ScheduleOptions extends Partial<PlannedAdditions> {
  readonly workload: Workload;
  readonly nodes: readonly NodeName[];
  readonly roles?: readonly Role[];
  readonly faults: readonly Fault[];
  /** By default, each fault follows its own random schedule. */
  readonly executor?: Pick<Executor, 'generator' | 'replaces' | 'holdsWorkload' | 'keys'> | undefined;
  readonly finalReadsOfScript?: (keys: readonly Json[], timeoutMs: number) => OpGenerator;
  /** If set, faults take turns, and clients slow down during each. */
  readonly outages?: OutageOptions | undefined;
  /** Operations per second of all clients together. */
  readonly rate: number;
  readonly largeValueBytes?: number;
  /** The length of the warm-up and the faults together. The other phases come after it. */
  readonly timeLimitMs: number;
  readonly warmUpMs: number;
  /** If set, the warm-up goes on until this holds, within a limit. */
  readonly isWarmedUp?: () => boolean;
  /** The part of the warm-up that does not count toward the time limit. */
  readonly addedWarmUpMs?: number;
  readonly calmMs: number;
  readonly finalMs: number;
  readonly overtimeMs?: number;
  /** The run is a campaign's trial, and makes no final calls to a store that is down. */
  readonly stopOnCrash?: boolean | undefined;
  /** The rest of the script is left out if the store stalls. */
  readonly endsOnStall?: true;
  readonly recoveryTimeoutMs?: number;
  /** If positive, a failover comes before the faults' own schedules. */
  readonly failoverTimeoutMs?: number;
  /** Absent: the run has no laps. */
  readonly lap?: LapSize | undefined;
  /** If set, the run has no lap in its warm-up, and closing laps only if this holds after the last heal. */
  readonly isStalled?: (() => boolean) | undefined;
  /** How much longer than `finalMs` the final phase may take. Known once all faults are healed. */
  readonly extraMs?: () => number;
  /** A read for each acknowledged key that the final reads have failed to get so far. */
  readonly failedReads?: () => readonly RepeatedRead[];
  /** The key on which --fail-fast has found a missed write, once it has. */
  readonly doubtedKey?: (() => string | undefined) | undefined;
  readonly stream: Stream;
  /** Holds back client calls. It receives all events. */
  readonly restraint?: Wrapper;
}

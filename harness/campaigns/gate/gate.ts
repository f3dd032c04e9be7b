// A gate: many tests with one verdict. This is the content of gate.json, whose format calls a test of the matrix a cell.

import type { Conclusion } from '../../run/finished-run.ts';
import type { VersionPair } from '../../run/nemesis/process/version-pair.ts';
import { type Attempt } from '../runner/attempt.ts';

export const gateFormat = 1;

export interface Gate {
  readonly format: typeof gateFormat;
  /** ISO 8601. */
  readonly startedAt: string;
  /** All cells in the order in which they run, those of other shards included. */
  readonly cells: readonly Cell[];
  readonly policy: Policy;
  /** The cells are runs of one test, as with --repeat. */
  readonly isRepetition?: true;
  /** From 1; absent if one machine runs all cells. */
  readonly shard?: { readonly index: number; readonly count: number };
  /** Why cells have no result; absent while the gate runs, and if all have one. */
  readonly ended?: 'budget' | 'failure' | 'interrupted';
  /** Absent while the gate runs. */
  readonly verdict?: { readonly conclusion: Conclusion; readonly sentence: string };
  /** By the name of the cell. */
  readonly results: Readonly<Record<string, CellResult>>;
}

/** One run of the matrix. */
export interface Cell {
  /** Unique, and the name of the cell's folder. */
  readonly name: string;
  /** The name of its test in the configuration file. */
  readonly test?: string;
  readonly workload: string;
  readonly system: string;
  readonly environment: string;
  readonly faults: readonly string[];
  /** The versions of the fault `upgrade`. */
  readonly upgrade?: VersionPair;
  readonly seed: number;
  readonly timeLimitMs: number;
  /** The kept finding that it tries again. */
  readonly finding?: { readonly name: string; readonly failedOn: string };
  /** Its command without `faultline`. */
  readonly words: readonly string[];
}

export interface CellResult {
  /** More than one after failures of the harness, or of a cell that was continued. The worst counts, except for those. */
  readonly attempts: readonly Attempt[];
}

/** What a passing gate needs besides valid runs. */
export interface Policy {
  readonly requiredWorkloads?: readonly string[];
  readonly requiredFaults?: readonly string[];
  readonly leastAvailability?: number;
  readonly longestRecoveryMs?: number;
  readonly expectedViolations?: readonly ExpectedViolation[];
  /** The ID of the Docker image to be released, such as `sha256:81551dadaee9…`: no cell may have tested another one. */
  readonly image?: string;
}

/** A known violation, in cells that have all of the named properties. */
export interface ExpectedViolation {
  readonly test?: string;
  readonly workload?: string;
  readonly system?: string;
  readonly environment?: string;
  readonly fault?: string;
  /** The kind of violation, such as `stale-read`. Absent: reads of old values, and nothing worse. */
  readonly kind?: string;
  readonly reason: string;
  /** The last day on which it is accepted, such as 2027-03-31. */
  readonly until: string;
}

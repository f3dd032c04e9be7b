// A gate runs many tests and a fuzz campaign, and gives one verdict. These types describe gate.json.

import type { Conclusion } from '../../../checkers/checklist.ts';
import type { Extent } from '../../../checkers/coverage/extent.ts';
import type { UncheckedItem } from '../../../checkers/unchecked-item.ts';
import type { StatusRow } from '../../../reports/html/status-list.ts';
import type { ListedEvent } from '../../../reports/model/verdict/excused-events.ts';
import type { VerdictSentence } from '../../api/run.ts';
import type { AdditionName } from '../../facts/additions.ts';
import type { Upgrade } from '../../facts/version-pair.ts';
import type { Campaign } from '../fuzz/campaign.ts';
import type { FuzzFlags } from '../fuzz/fuzz-options.ts';
import type { Attempt } from '../runner/attempt.ts';
import type { Policy } from '../runner/policy.ts';
import type { Shard } from '../runner/shard.ts';
import type { Reproduction } from './findings/tries.ts';

export const gateFormat = 2;

export interface Gate {
  readonly format: typeof gateFormat;
  /** ISO 8601. */
  readonly startedAt: string;
  /** The project's commit. A resumed or merged gate may have several. Absent outside a git checkout. */
  readonly commits?: readonly string[];
  /** The project is Faultline's own checkout, so `commits` are also those of the built-in register. */
  readonly isOwnCheckout?: true;
  /** All tests in execution order, including those in other shards. The member name is part of the stored format. */
  readonly cells: readonly TestCase[];
  readonly policy: Policy;
  /** The tests are repetitions of a single test, as with --repeat. */
  readonly isRepetition?: true;
  /** Absent if one machine runs all tests. */
  readonly shard?: Shard;
  /** The fuzz campaign that runs after the tests. */
  readonly fuzz?: FuzzFlags;
  /** Its result, once it has ended. */
  readonly campaign?: Campaign;
  /** How the plan was adapted to this machine. */
  readonly notes?: readonly string[];
  /** What planning left out. */
  readonly omissions?: readonly UncheckedItem[];
  /** Why the gate did not start: it asks for the simulator, and there is none. */
  readonly blockedBy?: string;
  /** Why some tests have no result. Absent while the gate is running, or if every test has one. */
  readonly ended?: 'budget' | 'failure' | 'interrupted';
  /** Absent while the gate runs. */
  readonly verdict?: VerdictSentence & {
    readonly conclusion: Conclusion;
    readonly excused?: readonly ListedEvent[];
    /** Also those of its tests and its campaign. */
    readonly omissions?: readonly UncheckedItem[];
    readonly extent?: Extent;
    readonly guarantees?: readonly Pick<StatusRow, 'name' | 'status' | 'detail' | 'evidence'>[];
  };
  /** Keyed by test name. */
  readonly results: Readonly<Record<string, TestResult>>;
}

/** One concrete test: a single combination from a matrix, or one try of a finding or repetition. */
export interface TestCase {
  /** Unique within the gate, and used as the directory name. */
  readonly name: string;
  /** The name of the configuration file entry (`GateTest`) that it was expanded from. */
  readonly test?: string;
  readonly workload: string;
  /** The name of its scenario, if it has one. */
  readonly scenario?: string;
  readonly system: string;
  readonly environment: string;
  readonly faults: readonly string[];
  /** Such as `sync=lazy`, for each setting of the adapter. */
  readonly settings?: readonly string[];
  /** What `faultline test` would warn of. */
  readonly warnings?: readonly string[];
  /** Why it can never be valid. */
  readonly neverValid?: readonly string[];
  /** Absent for a saved finding. */
  readonly additions?: readonly AdditionName[];
  /** The versions for the `upgrade` fault. */
  readonly upgrade?: Upgrade;
  readonly seed: number;
  readonly timeLimitMs: number;
  /** The saved finding that this test tries to reproduce. */
  readonly finding?: { readonly name: string; readonly failedOn: string; readonly reproduced?: Reproduction };
  /** The command-line arguments, without `faultline`. */
  readonly words: readonly string[];
}

export interface TestResult {
  /**
   * Includes retries after harness failures. A violation in any attempt decides the result; otherwise the last attempt
   * does.
   */
  readonly attempts: readonly Attempt[];
}

// The types of the `details` that a run's own checks put into its result. A workload's check has no fixed name, and is not here.

import type { StepReport } from '../../../checkers/actions/actions-checker.ts';
import type { CheckResult } from '../../../checkers/checker.ts';
import type { FaultCounts } from '../../../checkers/coverage/fault-coverage.ts';
import type { StallEvidence } from '../../../checkers/faults/liveness.ts';
import type { Assertion } from '../../facts/assertions.ts';
import type { ForbiddenLine } from '../../facts/recorded-facts.ts';
import type { Crash } from '../checks/crashes/crashes.ts';
import type { NodesDetails } from '../checks/recovery/judge-failures.ts';
import type { BrokenInvariant } from '../checks/status/invariants.ts';

/** By the name of the check. */
interface CheckDetails {
  /** Only if the plan's checker is `actions`, because a user's checker may have this name too. */
  readonly actions: readonly StepReport[];
  readonly assertions: readonly Assertion[];
  readonly coverage: { readonly faults: Readonly<Record<string, FaultCounts>> };
  readonly crashes: readonly Crash[];
  readonly invariants: readonly BrokenInvariant[];
  /** Without a stall, it has none of these members. */
  readonly liveness: Partial<StallEvidence>;
  readonly logs: readonly ForbiddenLine[];
  readonly nodes: NodesDetails;
}

/** Undefined if the check did not run, or had nothing to list. */
export function findDetails<Check extends keyof CheckDetails>(
  { parts }: CheckResult,
  check: Check,
): CheckDetails[Check] | undefined {
  return parts?.[check]?.details as CheckDetails[Check] | undefined;
}

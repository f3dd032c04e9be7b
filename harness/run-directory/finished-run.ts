// A finished run as plain data. Reports render it, and `faultline check` rebuilds it from the run directory.
// A member that is declared here is not part of the library's types.

import type * as api from '../api/run.ts';
import type { PlanSummary } from '../facts/plan-summary.ts';
import type { Verdict } from '../verdict/conclude.ts';
import type { RaftEvidence } from './raft/raft-evidence.ts';
import type { WatchedNodes } from './watched-nodes.ts';

export interface TestRun extends api.TestRun {
  readonly plan: PlanSummary;
  readonly verdict: Verdict;
  /** Loaded along with the history when reports are generated. */
  readonly watched?: WatchedNodes;
  /** A simulated run was disturbed from outside, or another run with its seed differed. */
  readonly mayNotRepeat?: boolean;
  /** Absent unless Raft's messages were checked. */
  readonly raftEvidence?: RaftEvidence;
}

// The checks of every run, in the order in which reports list them. A check sees what those before it have said.

import type { Check } from '../outcomes/check.ts';
import { checkAbsentKeys } from './adapter/absent-keys.ts';
import { checkSettings } from './adapter/settings.ts';
import { checkControl } from './control.ts';
import { checkCosts } from './costs.ts';
import { checkAdditions } from './coverage/additions.ts';
import { checkAim } from './coverage/aim.ts';
import { checkCoverage, checkStats } from './coverage/coverage.ts';
import { checkFailover } from './coverage/failover.ts';
import { checkIdleNodes } from './coverage/idle-nodes.ts';
import { checkLargeValues } from './coverage/large-values.ts';
import { checkLeaderChange } from './coverage/leader-change.ts';
import { checkReplication } from './coverage/replication.ts';
import { checkAssertions } from './crashes/assertions.ts';
import { checkCrashes } from './crashes/crashes.ts';
import { checkExceptions } from './crashes/exceptions.ts';
import { checkLogs } from './crashes/logs.ts';
import { checkShutdowns } from './crashes/shutdowns.ts';
import { checkIdleReads } from './majority/idle-reads.ts';
import { checkMajority } from './majority/majority.ts';
import { checkRaftRules } from './raft/raft-rules.ts';
import { checkStaleTerms } from './raft/stale-terms.ts';
import { checkRecovery } from './recovery/recovery.ts';
import { checkReadable } from './recovery/unreadable.ts';
import { checkReported } from './reported.ts';
import { checkScenario } from './scenario.ts';
import { checkStatus } from './status/status.ts';
import { checkWorkload } from './workload/workload.ts';

export const checks: readonly Check[] = [
  checkWorkload,
  checkCrashes,
  checkRecovery,
  checkLogs,
  checkReadable,
  checkMajority,
  checkIdleReads,
  checkStatus,
  checkRaftRules,
  checkAssertions,
  checkScenario,
  checkStats,
  checkCoverage,
  checkFailover,
  checkLargeValues,
  checkAdditions,
  checkReported,
  checkCosts,
  checkControl,
  checkStaleTerms,
  checkReplication,
  checkLeaderChange,
  checkIdleNodes,
  checkAim,
  checkSettings,
  checkAbsentKeys,
  checkExceptions,
  checkShutdowns,
];

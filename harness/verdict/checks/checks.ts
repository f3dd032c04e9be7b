// The checks of every run, in the order in which reports list them. A check sees what those before it have said.

import { checkIdleNodes } from '../notes/idle-nodes.ts';
import { checkLeaderChange } from '../notes/leader-note.ts';
import { checkReplication } from '../notes/replication-gaps.ts';
import { checkSettings } from '../notes/unused-settings.ts';
import { checkRaftRules } from '../raft/judge-raft.ts';
import { checkStaleTerms } from '../raft/stale-terms.ts';
import { checkAbsentKeys } from './absent-keys.ts';
import { checkAim } from './aim.ts';
import type { Check } from './check.ts';
import { checkRecovery } from './check-recovery.ts';
import { checkCosts } from './costs.ts';
import { checkCoverage, checkStats } from './coverage.ts';
import { checkCrashes } from './crashes.ts';
import { checkExceptions } from './exceptions.ts';
import { checkControl } from './judge-control.ts';
import { checkFailover } from './judge-failover.ts';
import { checkIdleReads } from './judge-idle-reads.ts';
import { checkLargeValues } from './judge-large-values.ts';
import { checkLogs } from './judge-logs.ts';
import { checkMajority } from './judge-majority.ts';
import { checkReadable } from './judge-unreadable.ts';
import { checkAssertions } from './logged-assertions.ts';
import { checkAdditions } from './refused-additions.ts';
import { checkReported } from './reported.ts';
import { checkShutdowns } from './shutdowns.ts';
import { checkStatus } from './status.ts';
import { checkWorkload } from './workload.ts';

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

// What a running test may ask of the verdict's rules, so that it waits, restarts and stops as its verdict will require.

export { settingFacts } from './checks/adapter/settings.ts';
export { isOfCrash } from './checks/crashes/crash-lines.ts';
export { crashesOf } from './checks/crashes/crashes.ts';
export { settledReadStall } from './checks/majority/idle-reads.ts';
export { minTimeoutMs, settledOutage } from './checks/majority/majority.ts';
export { circumstancesOf, possibleCircumstancesOf } from './checks/raft/circumstances.ts';
export { judgeRaft } from './checks/raft/raft-rules.ts';
export { owesIndex } from './checks/recovery/lag-failures.ts';
export { type RepeatedRead, readsToRepeat } from './checks/recovery/unreadable.ts';
export { invariantChecker } from './checks/status/invariant-checker.ts';
export { killingFaults } from './checks/workload/kills-without-files.ts';
export { excuseExit, excuseOutage } from './excuses/excuses.ts';
export { isCompletion, isRecycling } from './excuses/exit-excuses.ts';
export { outagesBefore } from './excuses/service-outages.ts';
export { isStalled } from './laps/is-stalled.ts';
export { awaitsCalls, hasRecovered, pendingAtEnd, stalledWrite } from './laps/pending.ts';
export { readOnlyNodes } from './laps/read-only-nodes.ts';
export { isWarmedUp, maxExtraWarmUpMs } from './laps/warm-up.ts';
export { isAnswer, isDeclined, isReply } from './record/call-errors.ts';
export { healthyPeriods } from './record/healthy-periods.ts';
export { nodesOf } from './record/named-nodes.ts';
export { staleReplicasOf } from './record/stale-replicas.ts';
export { type Lap, Timeline } from './record/timeline.ts';

// The names of checks, goals and violations, for code outside of this directory.

export { invariantNames } from './checks/status/invariants.ts';
export { completionGoal, failoverGoal, harnessGoal, nodeGoal } from './names/goals.ts';
export {
  controlDirectory,
  featuresCheck,
  idleReadsCheck,
  idleReadsSignature,
  invariants,
  isKnownViolation,
  majorityCheck,
  majoritySignature,
  namesWrongResult,
  nodesCheck,
  raftCheck,
  scenarioCheck,
  shutdownCheck,
  signatureIn,
  unreadableCheck,
} from './names/signatures.ts';
export { type CheckedPart, findViolations } from './names/violations.ts';

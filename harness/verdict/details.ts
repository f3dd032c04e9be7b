// What reports and `why` read about a checked run, besides its verdict.

export {
  type BrokenInvariant,
  type Counter,
  counterNames,
  counters,
  isLeader,
} from './checks/status/invariants.ts';
export type { Excuse } from './excuses/excuse.ts';
export { excuses } from './excuses/excuses.ts';
export { exitExcuses } from './excuses/exit-excuses.ts';
export { findDetails } from './headline/check-details.ts';
export { countedCalls } from './record/counted-calls.ts';
export { damagedNodes } from './record/damaged-nodes.ts';
export { listPowerLosses, powerDamage } from './record/power-damage.ts';

// The demos, in the recommended order.

import type { Demo } from './demo.ts';
import { figure8 } from './figure-8.ts';
import { flp } from './flp.ts';
import { leaseAndClock } from './lease-and-clock.ts';
import { lostSync } from './lost-sync.ts';
import { lostVote } from './lost-vote.ts';
import { splitBrain } from './split-brain.ts';
import { staleRead } from './stale-read.ts';

export const demos: readonly Demo[] = [
  splitBrain,
  staleRead,
  lostSync,
  lostVote,
  figure8,
  leaseAndClock,
  flp,
];

// Makes room for the lap that ends the warm-up, so that it exceeds neither the test's rate nor its time limit.

import type { TestPlan } from '../controller/state/test-plan.ts';
import { adds } from '../facts/additions.ts';
import { lapSize } from '../facts/lap-size.ts';
import type { TestConfig } from './config/test-config.ts';
import { firstFaultCallMs } from './faults/variations.ts';

/** A lap that would delay a fault call with a fixed time ends early instead. */
export function withOpeningLap(plan: TestPlan, config: TestConfig): TestPlan {
  const { summary, warmUpMs } = plan;
  const { lengthMs } = lapSize(summary);
  if (!adds(summary, 'laps') || lengthMs <= warmUpMs) return plan;
  if (firstFaultCallMs(config) < warmUpMs + lengthMs) return plan;
  return { ...plan, warmUpMs: warmUpMs + lengthMs, summary: { ...summary, addedWarmUpMs: lengthMs } };
}

// What all parts of the controller share while the environment is up.

import type { Environment } from '../../core/environment.ts';
import type { RunTime } from '../../core/time/run-time.ts';
import type { RunState } from './run-state.ts';
import type { TestPlan } from './test-plan.ts';

export interface RunningTest {
  readonly plan: TestPlan;
  readonly environment: Environment;
  /** Real or virtual, as the environment has it. */
  readonly time: RunTime;
  readonly state: RunState;
}

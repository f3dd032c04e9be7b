// The goals that code outside of their own check looks for in a checklist.

import type { Goal } from '../../../checkers/checklist.ts';

export const completionGoal: Goal = { kind: 'run', name: 'completion' };
export const harnessGoal: Goal = { kind: 'run', name: 'harness' };
export const failoverGoal: Goal = { kind: 'situation', name: 'failover' };
export const nodeGoal = (name: string): Goal => ({ kind: 'node', name });

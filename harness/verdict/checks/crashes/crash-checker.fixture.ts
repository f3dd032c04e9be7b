// A checker that reports the given exits as crashes.

import type { Checker } from '../../../../checkers/checker.ts';
import type { UnexpectedExit } from '../../../core/environment.ts';
import { judgedRun } from '../../record/judged-run.ts';
import { checkCrashes } from './crashes.ts';

export function crashChecker(exits: readonly UnexpectedExit[], nodes: readonly string[]): Checker {
  const plan = { nodes, faults: [], environment: 'sim' };
  const recorded = exits.map((exit) => ({ ...exit, stage: 'operations' as const }));
  return {
    name: 'crashes',
    check: async (history) =>
      checkCrashes(judgedRun(plan, history, { exits: recorded }, false)).parts!['crashes']!,
  };
}

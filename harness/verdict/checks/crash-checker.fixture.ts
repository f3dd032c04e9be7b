// A checker that reports the given exits as crashes.

import type { Checker } from '../../../checkers/checker.ts';
import type { UnexpectedExit } from '../../core/environment.ts';
import { judgedRun } from '../check-run.ts';
import { releasedExits } from '../released/facts.ts';
import { judgeExits } from './crashes.ts';

export function crashChecker(exits: readonly UnexpectedExit[], nodes: readonly string[]): Checker {
  const plan = { nodes, faults: [], environment: 'sim' };
  return {
    name: 'crashes',
    check: async (history) =>
      judgeExits(judgedRun(plan, history, { exits: releasedExits(exits) }, false), nodes).result,
  };
}

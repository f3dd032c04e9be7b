// Plans a saved trial as a regression test, which passes only if it has put the register to the same test.

import type { Checker } from '../../../../../checkers/checker.ts';
import type { History } from '../../../../../checkers/history/history.ts';
import { defined } from '../../../../core/defined.ts';
import type { SavedTrial } from '../../corpus.ts';
import { injectedBug, planTrial, type WatchedPlan } from './run-trial.ts';
import { describeMissedFaults, faultsIn } from './saved-faults.ts';

type Replayed = Pick<SavedTrial, 'trial' | 'scenario' | 'faults'>;

export function planReplay(saved: Replayed, out: string | undefined): WatchedPlan {
  const { trial, scenario, faults } = saved;
  const { plan, world } = planTrial(trial, { ...defined({ out }), scenario, faults });
  const checker: Checker = {
    name: plan.checker.name,
    async check(history, ...rest) {
      const result = await plan.checker.check(history, ...rest);
      const missed = result.validity === 'valid' ? missedFaults(saved, history) : undefined;
      return missed === undefined ? result : { validity: 'unknown', summary: missed };
    },
  };
  return { world, plan: { ...plan, checker } };
}

/** Why a replay without a finding does not pass; undefined if it does. */
export function whyInconclusive(saved: Replayed, history: History): string | undefined {
  const bug = injectedBug(saved.trial);
  return bug === undefined ? missedFaults(saved, history) : `the injected bug ${bug} is still there`;
}

/** Ignores the number of events, which includes the timers of the nemesis's schedule. */
export function isSameRun(digest: string, other: string): boolean {
  const withoutEvents = (text: string): string => text.split('-').toSpliced(1, 1).join('-');
  return withoutEvents(digest) === withoutEvents(other);
}

function missedFaults({ faults }: Replayed, history: History): string | undefined {
  return faults && describeMissedFaults(faults, faultsIn(history));
}

// Keeps a custom checker that does not return from holding up the verdict. Built-in checkers poll their budget instead.

import { runInNewContext } from 'node:vm';
import type { Budget, Checker, CheckResult } from '../../../checkers/checker.ts';
import { awaiting } from '../../core/process/exit-guard.ts';
import { simulationDirectory } from '../../simulator/commands.ts';
import { settings } from '../settings/settings.ts';
import { userCodeTimeoutMs } from '../user-files/user-file.ts';

/** A checker that polls its budget needs some time to report what it has found. */
const graceMs = 3_000;
const pollMs = 1_000;
const maxScriptTimeoutMs = 2 ** 31 - 1;

/** `budgetMs` is the value of `--time-budget`. The default does not bind a custom checker, which may be slow and correct. */
export function limitChecker(checker: Checker, what: string, budgetMs: number | undefined): Checker {
  const isDefault = budgetMs === undefined || budgetMs === settings.checkTimeoutMs.default;
  const timeoutMs = isDefault ? userCodeTimeoutMs : budgetMs;
  const late: CheckResult = {
    validity: 'unknown',
    summary: `${what} did not finish within ${timeoutMs / 1000} s`,
    lacks: [{ of: 'time' }],
  };
  return {
    name: checker.name,
    async check(history, budget, recording) {
      const deadline = performance.now() + timeoutMs;
      using watch = watchChecker(what, budget, deadline + graceMs, late);
      const checked = callWithin(timeoutMs + graceMs, () => checker.check(history, budget, recording), late);
      const result = await Promise.race([checked, watch.gaveUp]);
      return result?.validity === 'valid' && performance.now() > deadline ? late : result;
    },
  };
}

/** `gaveUp` resolves once there is no point in waiting any longer. */
function watchChecker(
  what: string,
  budget: Budget,
  deadline: number,
  late: CheckResult,
): Disposable & { readonly gaveUp: Promise<CheckResult> } {
  const { promise: gaveUp, resolve: giveUp } = Promise.withResolvers<CheckResult>();
  const wait = awaiting(what, () =>
    giveUp({ validity: 'unknown', summary: `${what} returned a promise that never settles` }),
  );
  const timer = setInterval(() => {
    if (performance.now() > deadline) giveUp(late);
    else if (budget.giveUp(0) === 'interrupted')
      giveUp({ validity: 'unknown', summary: `${what} was interrupted` });
  }, pollMs).unref();
  return {
    gaveUp,
    [Symbol.dispose]() {
      clearInterval(timer);
      wait[Symbol.dispose]();
    },
  };
}

/** Stops a call that blocks the event loop before its first `await`. The simulator has its own watchdog. */
async function callWithin(
  timeoutMs: number,
  call: () => Promise<CheckResult>,
  late: CheckResult,
): Promise<CheckResult> {
  if (simulationDirectory() !== undefined) return call();
  const timeout = Math.min(Math.ceil(timeoutMs), maxScriptTimeoutMs);
  try {
    return runInNewContext('call()', { call }, { timeout, displayErrors: false }) as Promise<CheckResult>;
  } catch (error) {
    if ((Object(error) as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return late;
    throw error;
  }
}

// Tells which schedules the search will try next if none has the violation, so that idle cores can start on them.

import { type Failure, type Minimized, type MinimizeOptions, minimizeRun } from '../minimize-run.ts';
import type { Schedule } from '../schedule.ts';

/** Resolves to at most `count` schedules that follow the current attempt. */
export type Forecast = (count: number) => Promise<readonly Schedule[]>;

export interface ForecastOptions<F extends Failure> extends Omit<MinimizeOptions<F>, 'attempt'> {
  readonly attempt: (
    forecast: Forecast,
    ...attempt: Parameters<MinimizeOptions<F>['attempt']>
  ) => Promise<F | undefined>;
}

/** The search depends only on the answers that it gets, so a forecast repeats it with those so far, and runs nothing. */
export function minimizeWithForecast<F extends Failure>(
  original: F,
  options: ForecastOptions<F>,
): Promise<Minimized<F>> {
  const failures: (F | undefined)[] = [];
  const budgets: boolean[] = [];

  async function forecast(count: number): Promise<readonly Schedule[]> {
    const schedules: Schedule[] = [];
    const upcoming = (): Schedule[] => schedules.slice(failures.length + 1);
    const pastBudgets = budgets.values();
    await minimizeRun(original, {
      ...options,
      hasBudget: (stage) =>
        pastBudgets.next().value ?? (upcoming().length < count && options.hasBudget(stage)),
      async attempt(schedule) {
        schedules.push(schedule);
        return failures[schedules.length - 1];
      },
    });
    return upcoming().slice(0, count);
  }

  return minimizeRun(original, {
    ...options,
    hasBudget(stage) {
      const hasBudget = options.hasBudget(stage);
      budgets.push(hasBudget);
      return hasBudget;
    },
    async attempt(...attempt) {
      const failure = await options.attempt(forecast, ...attempt);
      failures.push(failure);
      return failure;
    },
  });
}

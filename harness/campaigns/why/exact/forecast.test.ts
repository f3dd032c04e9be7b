import { expect, it } from 'vitest';
import { type Failure, minimizeRun } from '../minimize-run.ts';
import { type Schedule, startOf } from '../schedule.ts';
import { minimizeWithForecast } from './forecast.ts';

const whole: Schedule = {
  injections: [1, 2, 3, 4, 5, 6].map((second) => [{ atMs: 1_000 * second, tookMs: 0, f: 'kill' }]),
  endMs: 8_000,
  stopClients: [],
  stopKeys: [],
  reseed: [],
};

function failureOf(schedule: Schedule): Failure | undefined {
  if (!schedule.injections.map(startOf).includes(2_000)) return undefined;
  const size = { operations: 100, lengthMs: schedule.endMs };
  return { schedule, size, atMs: 6_500, bystanders: { threads: [1], keys: ['k1'] } };
}

it.each([3, 40])(
  'predicts what follows a valid rerun, and leaves a search of %i reruns as it is',
  async (maxRuns) => {
    const optionsFor = (tried: readonly unknown[]) => ({
      isExact: true,
      scriptsOf: () => [],
      hasBudget: () => tried.length < maxRuns,
    });
    const plain: Schedule[] = [];
    await minimizeRun(failureOf(whole)!, {
      ...optionsFor(plain),
      async attempt(schedule) {
        plain.push(schedule);
        return failureOf(schedule);
      },
    });
    const attempts: { readonly schedule: Schedule; readonly upcoming: readonly Schedule[] }[] = [];
    await minimizeWithForecast(failureOf(whole)!, {
      ...optionsFor(attempts),
      async attempt(forecast, schedule) {
        attempts.push({ schedule, upcoming: await forecast(1) });
        return failureOf(schedule);
      },
    });
    expect(attempts.map(({ schedule }) => schedule)).toEqual(plain);
    const valid = [...attempts.slice(0, -1).entries()].filter(([, { schedule }]) => !failureOf(schedule));
    expect(valid).not.toEqual([]);
    expect(valid.map(([, { upcoming }]) => upcoming)).toEqual(valid.map(([index]) => [plain[index + 1]]));
  },
);

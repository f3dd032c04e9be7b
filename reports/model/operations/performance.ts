// The latencies and rates of a history.

import type { History } from '../../../checkers/history/history.ts';
import { outcomeAt, type RunFacts } from './run-facts.ts';
import { type Completions, type Window, windowsBetween } from './time-windows.ts';

/** Reads the history once, because the charts visit the completions many times. */
export function completionsOf(history: History, { invocations }: Pick<RunFacts, 'invocations'>): Completions {
  const completed = invocations.filter((index) => history.partner(index) !== -1);
  const [ends, latencies] = [new Float64Array(completed.length), new Float64Array(completed.length)];
  const outcomes: ReturnType<typeof outcomeAt>[] = [];
  const functions: string[] = [];
  completed.forEach((index, i) => {
    const completion = history.partner(index);
    ends[i] = history.time(completion);
    latencies[i] = history.time(completion) - history.time(index);
    outcomes.push(outcomeAt(history, completion));
    functions.push(history.f(index));
  });
  return (visit) => {
    for (let i = 0; i < ends.length; i++) visit(ends[i]!, latencies[i]!, outcomes[i]!, functions[i]!);
  };
}

/** At most `count` windows of a round length over the whole run. */
export function performanceWindows(history: History, facts: RunFacts, count: number): readonly Window[] {
  return windowsBetween(completionsOf(history, facts), 0, facts.end, count);
}

/** The latencies of the ok operations, in nanoseconds. */
export function latenciesOf(history: History, invocations: Int32Array): number[] {
  const latencies: number[] = [];
  for (const index of invocations) {
    const end = history.partner(index);
    if (end !== -1 && history.type(end) === 'ok') latencies.push(history.time(end) - history.time(index));
  }
  return latencies;
}

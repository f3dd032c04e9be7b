// The trials or tests that a command waits for, as the end of its progress line.

import { durationText } from '../../checkers/time-text.ts';
import { nanosPerSecond } from '../core/time/clock.ts';
import type { Activity } from './activity-file.ts';

/** Shorter tasks would make the line flicker. */
const minNamedMs = 3_000;
const maxNamed = 2;

export interface RunningTask extends Disposable {
  readonly onActivity: (activity: Activity) => void;
}

export class RunningTasks {
  readonly #tasks = new Set<{ readonly name: string; readonly begunMs: number; activity: Activity }>();

  /** The task runs until the result is disposed of. */
  add(name: string, activity: Activity = () => undefined): RunningTask {
    const task = { name, begunMs: performance.now(), activity };
    this.#tasks.add(task);
    return {
      onActivity(next) {
        task.activity = next;
      },
      [Symbol.dispose]: () => void this.#tasks.delete(task),
    };
  }

  /** Appends the oldest tasks, as in `3 trials; seed 4, 12 s: final reads`. */
  after(totals: string): string {
    const clauses = [...this.#tasks].slice(0, maxNamed).flatMap(({ name, begunMs, activity }) => {
      const runningMs = performance.now() - begunMs;
      if (runningMs < minNamedMs) return [];
      return `${name}, ${durationText(Math.round(runningMs / 1_000) * nanosPerSecond)}: ${activity() ?? 'running'}`;
    });
    return [totals, ...clauses].join('; ');
  }
}

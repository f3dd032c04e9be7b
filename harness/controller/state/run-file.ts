// Writes a run's run.json, which exists from its start so that a killed run can still be checked.

import { EnvironmentError } from '../../core/errors.ts';
import { writeErrorText } from '../../core/full-disk.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { runFormat } from '../../run-directory/read-run.ts';
import type { RunKeeper } from '../../run-directory/run-directory.ts';
import type { TestPlan } from './test-plan.ts';

export class RunFile {
  readonly #plan: TestPlan;
  readonly #directory: RunKeeper;
  readonly #madeAt: Date;
  readonly #onError: (error: EnvironmentError) => void;
  #versions: Readonly<Record<string, string>> = {};

  constructor(
    plan: TestPlan,
    directory: RunKeeper,
    madeAt: Date,
    onError: (error: EnvironmentError) => void,
  ) {
    this.#plan = plan;
    this.#directory = directory;
    this.#madeAt = madeAt;
    this.#onError = onError;
  }

  /** Earlier entries win, so that a store named `node` does not replace the version of Node.js. */
  addVersions(more: Readonly<Record<string, string>>): void {
    this.#versions = { ...this.#versions, ...more, ...this.#versions };
  }

  /** When and with what the run was made. */
  get origin(): Pick<TestRun, 'startedAt' | 'madeAt' | 'versions'> {
    const madeAt = this.#madeAt.toISOString();
    const { epochMs } = this.#plan.environment;
    const dates =
      epochMs === undefined ? { startedAt: madeAt } : { startedAt: new Date(epochMs).toISOString(), madeAt };
    return { ...dates, versions: this.#versions };
  }

  write(members: object): void {
    const { summary: plan, checker } = this.#plan;
    try {
      this.#directory.writeRun({
        format: runFormat,
        plan,
        checker: checker.name,
        ...this.origin,
        ...members,
      });
    } catch (cause) {
      const message = `cannot write run.json to ${this.#directory.path}: ${writeErrorText(cause)}`;
      this.#onError(new EnvironmentError(message, { cause }));
    }
  }
}

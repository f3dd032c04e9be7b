// Measures how often each form of a finding reproduces, by running its tries as a gate would.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import pMap from 'p-map';
import { UsageError } from '../../core/errors.ts';
import { testsOfFinding } from '../gate/findings/finding-tests.ts';
import { readFinding } from '../gate/findings/findings-directory.ts';
import type { TestCase } from '../gate/gate.ts';
import type { Attempt } from '../runner/attempt.ts';
import { defaultJobs, TestRunner } from '../runner/test-runner.ts';
import { nextForm, type Tally } from './choose-form.ts';
import type { FindingForm, Tries } from './finding-form.ts';
import { isUndecided } from './is-undecided.ts';

/** A form that the harness fails to run this often, and never runs, is given up. */
const maxProblems = 3;

export interface Measurement {
  /** For the files of the forms, and their runs. */
  readonly directory: string;
  /** The directory that the paths in a finding are relative to. */
  readonly project: string;
  /** The seeds to measure with. */
  readonly tries: Tries;
  readonly signal: AbortSignal;
  readonly isFailure: (attempt: Attempt) => boolean;
  readonly onRun: (forms: readonly MeasuredForm[]) => void;
}

/** Counts only runs that finished. */
export class MeasuredForm implements Tally {
  failures = 0;
  runs = 0;
  undecided = 0;
  totalMs = 0;
  hasStarted = false;
  readonly form: FindingForm;
  readonly waiting: TestCase[];
  readonly #problems: string[] = [];

  constructor(form: FindingForm, tests: readonly TestCase[]) {
    this.form = form;
    this.waiting = [...tests];
  }

  get isDerived(): boolean {
    return this.form.isDerived === true;
  }

  get runsLeft(): number {
    return this.problem !== undefined && this.runs >= maxProblems ? 0 : this.waiting.length;
  }

  /** Why the harness failed, if it has in every run. */
  get problem(): string | undefined {
    return this.#problems.length === this.runs ? this.#problems[0] : undefined;
  }

  count(attempt: Attempt, isFailure: boolean): void {
    const { conclusion, sentence, ms } = attempt;
    this.runs++;
    this.totalMs += ms;
    if (isFailure) this.failures++;
    if (isUndecided(attempt)) this.undecided++;
    if (conclusion === 'harness-failure') this.#problems.push(sentence);
  }
}

export async function measureForms(
  forms: readonly FindingForm[],
  measurement: Measurement,
): Promise<readonly MeasuredForm[]> {
  const { directory, signal, isFailure, onRun } = measurement;
  const measured: MeasuredForm[] = [];
  for (const form of forms) measured.push(new MeasuredForm(form, await testsOfForm(form, measurement)));
  function* remaining(): Generator<readonly [MeasuredForm, TestCase]> {
    while (!signal.aborted) {
      const next = nextForm(measured);
      const test = next?.waiting.shift();
      if (next === undefined || test === undefined) return;
      next.hasStarted = true;
      yield [next, test];
    }
  }
  await using runner = new TestRunner();
  const measure = async ([form, test]: readonly [MeasuredForm, TestCase]): Promise<void> => {
    const attempt = await runner.run(test, directory, signal);
    if (signal.aborted || attempt.conclusion === 'interrupted') return;
    form.count(attempt, isFailure(attempt));
    onRun(measured);
  };
  const [first] = measured.flatMap(({ waiting }) => waiting);
  await pMap(remaining(), measure, { concurrency: defaultJobs(first?.environment ?? '') });
  return measured;
}

/** None for a derived form that the plan rejects. Throws UsageError for any other. */
async function testsOfForm(
  { name, extension, isDerived, fileText }: FindingForm,
  { directory, project, tries }: Measurement,
): Promise<readonly TestCase[]> {
  const path = join(directory, `${name}${extension}`);
  await writeFile(path, fileText(tries, path));
  try {
    const finding = await readFinding(path);
    return finding === undefined ? [] : await testsOfFinding(finding, {}, project);
  } catch (error) {
    if (isDerived && error instanceof UsageError) return [];
    throw error;
  }
}

// Runs the experiments for all guarantees sequentially, and keeps the scorecard's directory up to date.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../core/errors.ts';
import { replaceFile, replaceJson } from '../../run/run-directory/series-directory.ts';
import { inOrder } from './experiment-order.ts';
import { promises } from './guarantees/registry.ts';
import { type ExperimentOptions, runExperiment } from './run-experiment.ts';
import {
  type Experiment,
  type ExperimentResult,
  type PromiseType,
  type Row,
  type Scorecard,
  scorecardFormat,
} from './scorecard.ts';
import { scorecardPage } from './scorecard-page.ts';

const file = 'scorecard.json';

export interface ScorecardOptions extends ExperimentOptions {
  readonly onStart: (experiment: Experiment, number: number, all: number) => void;
  readonly onRow: (row: Row) => void;
}

/** Results that the scorecard has are kept, unless their harness failed. */
export async function runScorecard(begun: Scorecard, options: ScorecardOptions): Promise<Scorecard> {
  const results = new Map(
    begun.rows
      .flatMap((row) => row.results)
      .filter(({ conclusion }) => conclusion !== 'harness-failure')
      .map((result) => [result.name, result]),
  );
  const experimentsOf = (type: PromiseType) => type.experiments(begun.isShort, begun.setting);
  const byName = new Map(promises.flatMap(experimentsOf).map((experiment) => [experiment.name, experiment]));
  const current = (): Scorecard => ({
    ...begun,
    rows: promises.map((type) => rowOf(type, experimentsOf(type), results)),
  });
  const open = new Set(promises);
  for (const [i, experiment] of inOrder([...byName.values()]).entries()) {
    if (!results.has(experiment.name)) {
      options.onStart(experiment, i + 1, byName.size);
      const result = await runExperiment(experiment, begun.setting, options);
      if (result.conclusion !== 'interrupted') results.set(experiment.name, result);
      writeScorecard(options.directory, current());
    }
    if (options.signal.aborted) break;
    for (const type of open) {
      if (!experimentsOf(type).every(({ name }) => results.has(name))) continue;
      open.delete(type);
      options.onRow(rowOf(type, experimentsOf(type), results));
    }
  }
  writeScorecard(options.directory, current());
  return current();
}

function rowOf(
  type: PromiseType,
  experiments: readonly Experiment[],
  known: ReadonlyMap<string, ExperimentResult>,
): Row {
  const { name, title, assess } = type;
  const results = experiments.flatMap((experiment) => known.get(experiment.name) ?? []);
  const missing = experiments.length - results.length;
  const assessment = assess(results);
  if (missing === 0 || assessment.standing === 'broken') return { name, title, ...assessment, results };
  const sentence = `${missing} of ${experiments.length} experiments were not run`;
  return { name, title, standing: 'not-shown', sentence, results };
}

function writeScorecard(directory: string, scorecard: Scorecard): void {
  replaceJson(join(directory, file), scorecard);
  replaceFile(join(directory, 'report.html'), scorecardPage(scorecard));
}

/** Throws UsageError if the directory has none. */
export function readScorecard(directory: string): Scorecard {
  const path = join(directory, file);
  let read: Partial<Scorecard>;
  try {
    read = JSON.parse(readFileSync(path, 'utf8')) as Partial<Scorecard>;
  } catch (error) {
    throw new UsageError(`${path}: is not a scorecard (${(error as Error).message})`);
  }
  if (read.format !== scorecardFormat || !Array.isArray(read.rows))
    throw new UsageError(`${path}: is not a scorecard of this version of Faultline`);
  return read as Scorecard;
}

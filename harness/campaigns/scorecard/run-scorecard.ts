// Runs the experiments for all guarantees sequentially, and keeps the scorecard's directory up to date.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../core/errors.ts';
import { writeAtomically, writeJsonAtomically } from '../../core/write-atomically.ts';
import { migrateScorecard } from '../../stored/scorecard.ts';
import { orderExperiments } from './experiment-order.ts';
import { guarantees } from './guarantees/registry.ts';
import { type ExperimentOptions, runExperiment } from './run-experiment.ts';
import {
  type Experiment,
  type ExperimentResult,
  type Guarantee,
  type Row,
  type Scorecard,
  scorecardFormat,
} from './scorecard.ts';
import { scorecardPage } from './scorecard-page.ts';

const file = 'scorecard.json';

export interface ScorecardOptions extends ExperimentOptions {
  readonly onStart: (experiment: Experiment, number: number, total: number) => void;
  readonly onRow: (row: Row) => void;
}

/** Keeps the results that `initial` already has, except for harness failures. */
export async function runScorecard(initial: Scorecard, options: ScorecardOptions): Promise<Scorecard> {
  const results = new Map(
    initial.rows
      .flatMap((row) => row.results)
      .filter(({ conclusion }) => conclusion !== 'harness-failure')
      .map((result) => [result.name, result]),
  );
  const experimentsOf = (type: Guarantee) => type.experiments(initial.isShort, initial.setting);
  const byName = new Map(
    guarantees.flatMap(experimentsOf).map((experiment) => [experiment.name, experiment]),
  );
  const current = (): Scorecard => ({
    ...initial,
    rows: guarantees.map((type) => rowOf(type, experimentsOf(type), results)),
  });
  const pending = new Set(guarantees);
  // The page of the first run leads back to this one.
  writeScorecard(options.directory, current());
  for (const [i, experiment] of orderExperiments([...byName.values()]).entries()) {
    if (!results.has(experiment.name)) {
      options.onStart(experiment, i + 1, byName.size);
      const result = await runExperiment(experiment, initial.setting, options);
      if (result.conclusion !== 'interrupted') results.set(experiment.name, result);
      writeScorecard(options.directory, current());
    }
    if (options.signal.aborted) break;
    for (const type of pending) {
      if (!experimentsOf(type).every(({ name }) => results.has(name))) continue;
      pending.delete(type);
      options.onRow(rowOf(type, experimentsOf(type), results));
    }
  }
  writeScorecard(options.directory, current());
  return current();
}

function rowOf(
  type: Guarantee,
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
  writeJsonAtomically(join(directory, file), scorecard);
  writeAtomically(join(directory, 'report.html'), scorecardPage(scorecard));
}

/** Throws UsageError if the directory has no scorecard. */
export function readScorecard(directory: string): Scorecard {
  const path = join(directory, file);
  let parsed: Partial<Scorecard>;
  try {
    parsed = migrateScorecard(JSON.parse(readFileSync(path, 'utf8'))) as Partial<Scorecard>;
  } catch (error) {
    throw new UsageError(`${path}: is not a scorecard (${(error as Error).message})`);
  }
  if (parsed.format !== scorecardFormat || !Array.isArray(parsed.rows))
    throw new UsageError(`${path}: is not a scorecard of this version of Faultline`);
  return parsed as Scorecard;
}

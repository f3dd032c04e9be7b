// The loop of `faultline fuzz`: runs trials until the seeds or the time are used up, and reports them in the order in which they
// were drawn, so that the output does not depend on the number of jobs. A target says how trials are drawn and run.

import { EnvironmentError } from '../../core/errors.ts';
import { mapConcurrently } from '../../core/workers/concurrently.ts';
import { Tally, type TrialLine } from './tally.ts';

export interface FuzzPlan {
  readonly firstSeed: number;
  /** May be infinite. */
  readonly lastSeed: number;
  /** No trial starts after this time. May be infinite. */
  readonly timeLimitMs: number;
  readonly jobs: number;
  /** From 0. */
  readonly shard: number;
  readonly shards: number;
  readonly untilFailure: boolean;
  readonly mutant: string | undefined;
  readonly corpus: string;
}

/** The system that is fuzzed: the built-in register or a store. */
export interface FuzzTarget<Trial> extends AsyncDisposable {
  /** Printed before the first trial. */
  readonly introduction: readonly string[];
  /** The saved trials of the corpus, then one for each seed. */
  readonly trials: Iterable<Trial>;
  /** Several run at once. `signal` ends the trial early. */
  run(trial: Trial, signal: AbortSignal): Promise<TrialLine>;
  /** Called in order for each trial that counts. Resolves to its final line. */
  record(trial: Trial, line: TrialLine): Promise<TrialLine>;
  describe(finding: NonNullable<TrialLine['finding']>): string;
  /** The closing output: `results` include the tally's `summary`, and `advice` goes to stderr. */
  conclude(tally: Tally, summary: string): { results: readonly string[]; advice: readonly string[] };
}

/** If this many first trials all fail in the harness, the rest would too. */
const MAX_INITIAL_FAILURES = 3;

/** Throws EnvironmentError if none of the first trials works. */
export async function fuzz<Trial>(
  target: Pick<FuzzTarget<Trial>, 'trials' | 'run' | 'record'>,
  { jobs, timeLimitMs, untilFailure }: Pick<FuzzPlan, 'jobs' | 'timeLimitMs' | 'untilFailure'>,
  signal: AbortSignal,
  onTrial: (line: TrialLine, tally: Tally) => void,
): Promise<Tally> {
  const tally = new Tally();
  const deadline = performance.now() + timeLimitMs;
  const enough = new AbortController();
  const stop = AbortSignal.any([signal, enough.signal]);
  let failure: EnvironmentError | undefined;
  function* remaining(): Generator<Trial> {
    for (const trial of target.trials) {
      if (stop.aborted || performance.now() > deadline) return;
      yield trial;
    }
  }
  const run = async (trial: Trial) => ({ trial, line: await target.run(trial, stop), wasCut: stop.aborted });
  try {
    for await (const ran of mapConcurrently(remaining(), jobs, run)) {
      // A finding that is in the corpus already is never left unreported.
      if ((ran.wasCut || enough.signal.aborted) && ran.line.kept === undefined) continue;
      const line = await target.record(ran.trial, ran.line);
      tally.add(line);
      onTrial(line, tally);
      if (tally.found.get('harness') === tally.trials && tally.trials >= MAX_INITIAL_FAILURES)
        failure ??= new EnvironmentError(`all of the first tests failed to run: ${line.finding?.summary}`);
      if (failure !== undefined || (untilFailure && line.finding !== undefined)) enough.abort();
    }
  } finally {
    enough.abort();
  }
  if (failure !== undefined) throw failure;
  return tally;
}

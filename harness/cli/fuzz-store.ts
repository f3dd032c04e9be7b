// `faultline fuzz --system FILE`: simulated tests of a store, seed by seed.

import { Tally } from '../campaigns/fuzz/tally.ts';
import { AssertionCoverage } from '../campaigns/simulation/assertion-coverage.ts';
import { keptTests, testsToTry } from '../campaigns/simulation/kept-seeds.ts';
import { storeSearch } from '../campaigns/simulation/store-search.ts';
import { StoreTrials } from '../campaigns/simulation/store-trial.ts';
import { EnvironmentError } from '../core/errors.ts';
import { shellWords } from '../core/process/shell-words.ts';
import { durationMs } from '../plan/duration.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { StatusLine } from '../terminal/status-line.ts';
import type { FuzzArguments } from './arguments/fuzz-arguments.ts';
import { fuzzExitCode } from './fuzz-command.ts';
import { fuzzPlan } from './fuzz-plan.ts';

/** So many first tests that fail without a verdict end the search. */
const mostFailures = 3;

export async function fuzzStore(args: FuzzArguments & { readonly system: string }): Promise<number> {
  const plan = fuzzPlan(args);
  const cpuLimitMs = args['trial-cpu'] === undefined ? undefined : durationMs('trial-cpu', args['trial-cpu']);
  const search = await storeSearch(args);
  const kept = await keptTests(plan.corpus, search);
  const tests = testsToTry(kept, search, plan);
  const status = new StatusLine();
  const interruption = onInterrupt(
    (text) => status.print(text),
    () => process.exit(exitCodes.interrupted),
    'runs with a finding are saved',
  );
  const trials = new StoreTrials({ corpus: plan.corpus, cpuLimitMs, signal: interruption.signal });
  status.print(
    `workloads: ${search.workloads.map(({ name }) => name).join(', ')}; faults: ${search.faults.join(', ') || 'none'}`,
  );
  for (const reason of search.leftOut ?? []) status.print(`left out: the workload ${reason}`);
  if (kept.length > 0)
    status.print(
      `trying first the seeds of earlier findings in ${plan.corpus}: ${kept.map(({ seed }) => seed).join(', ')}`,
    );
  const tally = new Tally();
  const coverage = new AssertionCoverage();
  const begun = performance.now();
  let isOver = false;
  const work = async (): Promise<void> => {
    while (!isOver && !interruption.signal.aborted && performance.now() - begun <= plan.limitMs) {
      const test = tests.next().value;
      if (test === undefined) return;
      const line = await trials.run(test);
      if (interruption.signal.aborted) return;
      tally.add(line);
      coverage.add(line);
      const { seed, note, finding, kept: folder } = line;
      if (plan.json) process.stdout.write(`${JSON.stringify(line)}\n`);
      if (note !== undefined) status.print(`seed ${seed}: ${note}`);
      if (finding !== undefined)
        status.print(`seed ${seed}: ${finding.summary}${folder === undefined ? '' : `; saved as ${folder}`}`);
      status.wait(tally.line(performance.now() - begun));
      isOver ||= plan.untilFailure && finding !== undefined;
      if (tally.found.get('harness') === tally.trials && tally.trials >= mostFailures)
        throw new EnvironmentError(`none of the first tests worked: ${finding?.summary}`);
    }
  };
  try {
    await Promise.all(Array.from({ length: plan.jobs }, work));
  } finally {
    isOver = true;
    interruption.release();
    status.clear();
  }
  const text = plan.json ? process.stderr : process.stdout;
  for (const row of coverage.lines) text.write(`${row}\n`);
  text.write(`${tally.line(performance.now() - begun)}\n`);
  if (tally.firstKept !== undefined)
    text.write(`Next: ${shellWords(['faultline', 'shrink', tally.firstKept])}\n`);
  return fuzzExitCode(tally, interruption.signal.aborted);
}

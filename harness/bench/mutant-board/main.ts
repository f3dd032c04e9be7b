// Measures which mutants of the register cluster the fuzzer catches, and after how many seeds. Uses all cores.
//   npm run bench:mutants                              every mutant, up to 100 seeds each
//   npm run bench:mutants -- --only stale-read --seeds 1000
//   npm run bench:mutants -- --quick                   only the kept seeds; exit code 1 if a mutant is no longer caught
//   npm run bench:mutants -- --record                  save the seeds that catch a mutant, for --quick

import { TrialRunner } from '../../campaigns/fuzz/register/trial/trial-runner.ts';
import { reportUsageErrors } from '../../core/process/script-flags.ts';
import { jobsForAllCores } from '../../core/workers/job-count.ts';
import { mutantBoard } from './mutant-board.ts';

await reportUsageErrors(async () => {
  await using runner = new TrialRunner();
  process.exitCode = await mutantBoard(process.argv.slice(2), {
    say: (text) => void process.stdout.write(`${text}\n`),
    keptSeeds: 'harness/bench/mutant-board/kept-seeds.json',
    jobs: jobsForAllCores(),
    run: async (trial, endsAt) => (await runner.run({ trial, ...(endsAt && { endsAt }) })).findings,
  });
});

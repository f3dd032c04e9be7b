// `faultline replay`: repeats a trial of the fuzzer or a simulated run, with a run directory and reports.

import { join } from 'node:path';
import { reportLink } from '../../reports/text/report-link.ts';
import { isRunPath, readTrial, trialFile, trialFileOf, writeTrial } from '../campaigns/fuzz/corpus.ts';
import { isSameRun, planReplay, whyInconclusive } from '../campaigns/fuzz/register/trial/replay-trial.ts';
import { resultOf } from '../campaigns/fuzz/register/trial/run-trial.ts';
import { executeTest, saveReports } from '../campaigns/runner/execute-test.ts';
import { cannotDebug, replayRun } from '../campaigns/why/replay/replay-run.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { watchSimulatedNodes } from '../core/stuck-code/watch-stuck-code.ts';
import { hasReport } from '../run-directory/result-location.ts';
import type { ReplayArguments } from './arguments/fuzz-arguments.ts';
import { requireSimulatorFor } from './container/simulate-somewhere.ts';

export async function replayCommand({ trial: given, out, system, debug }: ReplayArguments): Promise<number> {
  watchSimulatedNodes();
  const path = trialFileOf(given) ?? given;
  if (await isRunPath(path)) return replayRun(path, out, { system, debug, prepare: requireSimulatorFor });
  if (debug !== undefined) throw cannotDebug(given);
  if (system !== undefined)
    throw new UsageError(`--system ${system}: ${given} is a trial of the built-in register; remove --system`);
  const kept = await readTrial(path);
  const watched = planReplay(kept, out);
  const plan = { ...watched.plan, summary: { ...watched.plan.summary, command: `faultline replay ${path}` } };
  const { run, directory } = await executeTest(plan, { hasUserCode: false }, saveReports);
  const { findings, digest } = resultOf(kept.trial, watched, run);
  // So that `why` and `keep` take this run too.
  await writeTrial(join(directory.path, trialFile), kept);
  const say = (text: string) => void process.stdout.write(`${text}\n`);
  for (const { kind, summary } of findings) say(`${kind}: ${summary}`);
  const doubt = whyInconclusive(kept, run.history);
  if (findings.length === 0)
    say(`The failure was not reproduced${doubt === undefined ? '' : `, but ${doubt}`}.`);
  say(
    isSameRun(digest, kept.digest)
      ? `This run is identical to the saved one (${digest}).`
      : `This run differs from the one saved by version ${kept.version} (${kept.digest}, now ${digest}).`,
  );
  say(`Report: ${reportLink(directory.path, hasReport(directory.path))}`);
  const [worst] = findings;
  if (worst === undefined) return doubt === undefined ? exitCodes.valid : exitCodes.unknown;
  return worst.kind === 'harness' ? exitCodes.harnessFailure : exitCodes.violation;
}

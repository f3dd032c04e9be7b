// `faultline fuzz`: trials of the simulated cluster, seed by seed, as many as time allows. Trials with a finding are
// kept and tried first the next time.

import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { execa } from 'execa';
import { mutantNamed } from '../../cluster/mutants/catalogue.ts';
import { corpusFiles, readTrial, type SavedTrial, saveTrial } from '../campaigns/fuzz/corpus.ts';
import { Tally, type TrialLine } from '../campaigns/fuzz/tally.ts';
import { runTrial, type TrialResult } from '../campaigns/fuzz/trial/run-trial.ts';
import { drawTrial } from '../campaigns/fuzz/trial/trial.ts';
import { UsageError } from '../core/errors.ts';
import { programPath } from '../core/process/program-path.ts';
import { readMany } from '../core/read-many.ts';
import { wordsFor } from '../plan/flag-values.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { StatusLine } from '../terminal/status-line.ts';
import type { FuzzArguments } from './arguments/fuzz-arguments.ts';
import { type FuzzPlan, fuzzPlan } from './fuzz-plan.ts';

const progressMs = 2_000;
const storeFlags = ['workload', 'nemesis', 'nodes', 'settings', 'consistency', 'allow', 'trial-cpu'] as const;

export async function fuzzCommand(args: FuzzArguments): Promise<number> {
  const { system } = args;
  if (system !== undefined) return (await import('./fuzz-store.ts')).fuzzStore({ ...args, system });
  const misplaced = storeFlags.find((flag) => args[flag] !== undefined);
  if (misplaced !== undefined) throw new UsageError(`--${misplaced}: name the store, too, with --system`);
  const plan = fuzzPlan(args);
  const status = new StatusLine();
  const say = status.print;
  const interruption = onInterrupt(
    say,
    () => process.exit(exitCodes.interrupted),
    'failures found so far are saved',
  );
  const tally = new Tally();
  const begun = performance.now();
  let saidAt = begun;
  try {
    const lines =
      plan.jobs === 1 ? ownLines(plan, interruption.signal) : othersLines(plan, interruption.signal);
    for await (const line of lines) {
      tally.add(line);
      if (plan.json) process.stdout.write(`${JSON.stringify(line)}\n`);
      const { finding, seed, kept } = line;
      if (finding !== undefined) {
        say(
          `seed ${seed}: ${finding.kind}: ${finding.summary}${kept === undefined ? '' : `; saved as ${kept}`}`,
        );
      }
      if (performance.now() - saidAt > progressMs) {
        saidAt = performance.now();
        status.show(tally.line(saidAt - begun));
      }
      if (plan.untilFailure && finding !== undefined) break;
    }
  } finally {
    interruption.release();
    status.clear();
  }
  const sentence = tally.line(performance.now() - begun);
  for (const line of tally.advice) say(line);
  if (plan.json) say(sentence);
  else process.stdout.write(`${sentence}\n`);
  return fuzzExitCode(tally, interruption.signal.aborted);
}

/** A violation outranks a failure of the harness. If no trial reached a verdict, the result is unknown. */
export function fuzzExitCode({ found, trials, unknown, findings }: Tally, isInterrupted: boolean): number {
  const ofHarness = found.get('harness') ?? 0;
  if (findings > ofHarness) return exitCodes.violation;
  if (ofHarness > 0) return exitCodes.harnessFailure;
  if (isInterrupted) return exitCodes.interrupted;
  return unknown === trials ? exitCodes.unknown : exitCodes.valid;
}

async function* ownLines(plan: FuzzPlan, signal: AbortSignal): AsyncGenerator<TrialLine> {
  const deadline = performance.now() + plan.limitMs;
  const isOver = () => signal.aborted || performance.now() > deadline;
  for (const { trial, scenario } of await keptTrials(plan)) {
    if (isOver()) return;
    yield lineOf(await runTrial(trial, { scenario }), undefined);
  }
  const mutant = plan.mutant === undefined ? undefined : mutantNamed(plan.mutant);
  for (let seed = plan.firstSeed + plan.shard; seed <= plan.lastSeed; seed += plan.shards) {
    if (isOver()) return;
    const result = await runTrial(drawTrial(seed, mutant));
    const [finding] = result.findings;
    yield lineOf(result, finding && (await saveTrial(plan.corpus, result, finding)));
  }
}

/** The kept trials of this cluster or mutant, divided among the shards. */
async function keptTrials({ corpus, mutant, shard, shards }: FuzzPlan): Promise<readonly SavedTrial[]> {
  const kept = await readMany(await corpusFiles(corpus), readTrial);
  const nameOf = ({ trial }: SavedTrial): string | undefined =>
    trial.mutant === undefined ? undefined : mutantNamed(trial.mutant)?.name;
  return kept.filter((each) => nameOf(each) === mutant).filter((_, i) => i % shards === shard);
}

function lineOf(
  { trial, digest, simulatedMs, events, findings, run }: TrialResult,
  kept: string | undefined,
): TrialLine {
  const [finding] = findings;
  return {
    seed: trial.seed,
    digest,
    simulatedMs,
    events,
    isUnknown: finding === undefined && run.verdict.conclusion !== 'valid',
    ...(finding && { finding }),
    ...(kept !== undefined && { kept }),
    faults: [...trial.nemesis, ...(trial.events ?? [])],
  };
}

/** Starts a process for each job, which takes a share of the seeds. */
async function* othersLines(plan: FuzzPlan, signal: AbortSignal): AsyncGenerator<TrialLine> {
  const ending = new AbortController();
  const all = new PassThrough({ objectMode: true });
  const jobs = Array.from({ length: plan.jobs }, async (_, job) => {
    const child = execa(process.execPath, [programPath('harness/cli/main.ts'), ...wordsOf(plan, job)], {
      reject: false,
      stderr: 'ignore',
      cancelSignal: AbortSignal.any([signal, ending.signal]),
    });
    for await (const text of createInterface({ input: child.stdout })) all.write(JSON.parse(text));
    const { exitCode = exitCodes.bug, isCanceled } = await child;
    // Ctrl-C reaches all processes of the terminal, and this one perhaps last.
    if (!isCanceled && exitCode >= exitCodes.usage)
      throw new Error(`a worker process ended with exit code ${exitCode}`);
  });
  Promise.all(jobs).then(
    () => all.end(),
    (error: Error) => all.destroy(error),
  );
  try {
    yield* all as AsyncIterable<TrialLine>;
  } finally {
    ending.abort();
    await Promise.allSettled(jobs);
  }
}

function wordsOf(
  { firstSeed, lastSeed, limitMs, jobs, shard, shards, mutant, corpus }: FuzzPlan,
  job: number,
): readonly string[] {
  const own = wordsFor({
    json: true,
    seeds: `${firstSeed}..${Math.min(lastSeed, Number.MAX_SAFE_INTEGER)}`,
    shard: `${shard * jobs + job + 1}/${shards * jobs}`,
    corpus,
    for: Number.isFinite(limitMs) ? `${limitMs}ms` : undefined,
    mutant,
  });
  return ['fuzz', ...own];
}

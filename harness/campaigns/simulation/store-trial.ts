// One trial of `faultline fuzz --system`. A run with a finding is saved, and is rerun before it is called reproducible.

import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeReports } from '../../check/write-reports.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { formatDurationMs } from '../../plan/flags/duration.ts';
import { isCoverage } from '../../run/assertions/assertions.ts';
import { exitCodes } from '../../run/exit-codes.ts';
import type { TestRun } from '../../run/finished-run.ts';
import { readSavedAssertions } from '../../run/run-directory/read-run.ts';
import { makeRunDirectory, openRunDirectory } from '../../run/run-directory/run-directory.ts';
import type { TrialLine } from '../fuzz/tally.ts';
import { CpuLimit, defaultCpuTimeoutMs } from './cpu-limit.ts';
import type { SeededTest } from './kept-seeds.ts';
import { saveCalls } from './saved-calls.ts';
import { checkSimulation, type StoreSimulation, simulateStore } from './simulate-store.ts';
import { planOf } from './store-search.ts';

interface TrialOptions {
  readonly corpus: string;
  /** Absent: the default, which follows the cost of the trials so far. */
  readonly maxCpuMs: number | undefined;
}

export class StoreTrials {
  readonly #options: TrialOptions;
  readonly #finishedCpuMs: number[] = [];
  /** The kinds of violations that have been reproduced. A rerun costs a trial, so each kind gets only one. */
  readonly #repeated = new Set<string>();

  constructor(options: TrialOptions) {
    this.#options = options;
  }

  async run(test: SeededTest, signal: AbortSignal): Promise<TrialLine> {
    const scratch = await mkdtemp(join(tmpdir(), 'faultline-fuzz-'));
    try {
      return await this.#runIn(scratch, test, signal);
    } catch (error) {
      if (!(error instanceof EnvironmentError)) throw error;
      const finding = { kind: 'harness', summary: error.message } as const;
      return { seed: test.seed, digest: '', simulatedMs: 0, events: 0, isUnknown: false, finding };
    } finally {
      await rm(scratch, { recursive: true, force: true });
    }
  }

  async #runIn(scratch: string, { seed, words }: SeededTest, signal: AbortSignal): Promise<TrialLine> {
    const { corpus, maxCpuMs = defaultCpuTimeoutMs(this.#finishedCpuMs) } = this.#options;
    const plan = await planOf(words);
    const simulation = {
      signal,
      plan: plan.summary,
      directory: process.cwd(),
      onLine: () => {},
    };
    const first = await simulateWithin(maxCpuMs, { ...simulation, out: scratch });
    const { exitCode, facts, isOverLimit } = first;
    if (!isOverLimit) this.#finishedCpuMs.push(first.cpuMs);
    const isViolation = exitCode === exitCodes.violation && first.facts !== undefined;
    const isUnknown = exitCode === exitCodes.unknown || (isOverLimit && !isViolation);
    const limitText = `stopped at the CPU limit of ${formatDurationMs(maxCpuMs)}`;
    const line = {
      seed,
      digest: facts?.hash ?? '',
      simulatedMs: facts?.simulatedMs ?? 0,
      events: facts?.calls ?? 0,
      isUnknown,
      faults: plan.faults,
      workload: plan.summary.workload,
      ...(await coverageOf(first.folder)),
      ...(isOverLimit && { note: `${limitText}; raise it with --trial-cpu` }),
    };
    if (exitCode === exitCodes.valid || isUnknown || signal.aborted) return line;
    if (first.folder === undefined) throw new EnvironmentError(`exit code ${exitCode}`);
    const kept = await copyRun(first.folder, makeRunDirectory(corpus, plan.summary.name, new Date()));
    const run = await checkSimulation(kept, plan);
    const kinds = kindsOf(run).map((kind) => `${plan.summary.workload} ${kind}`);
    const isKnown = kinds.length > 0 && kinds.every((kind) => this.#repeated.has(kind));
    let remark = `not repeated: ${isOverLimit ? limitText : 'a violation of this kind has already been reproduced'}`;
    if (!isOverLimit && !isKnown) {
      const trace = join(scratch, 'calls.txt');
      const again = await simulateStore({ ...simulation, out: join(scratch, 'again'), trace });
      const repeats = again.facts?.hash === facts?.hash;
      remark = repeats ? 'repeats' : 'the rerun differed';
      if (repeats) {
        await saveCalls(trace, kept);
        for (const kind of kinds) this.#repeated.add(kind);
      }
    }
    await writeReports(run, openRunDirectory(kept), () => {});
    const kind = isViolation ? 'violation' : 'harness';
    return { ...line, finding: { kind, summary: `${run.verdict.sentence} [${remark}]` }, kept };
  }
}

/** Such as `stale read` or `crashes`. */
function kindsOf({ result }: TestRun): readonly string[] {
  return Object.entries(result.parts ?? {}).flatMap(([name, { validity, counterexamples = [] }]) => {
    if (validity !== 'invalid') return [];
    return counterexamples.length === 0
      ? [name]
      : counterexamples.map(({ sentence }) => sentence.split(':')[0] ?? name);
  });
}

async function simulateWithin(timeoutMs: number, simulation: StoreSimulation) {
  using limit = new CpuLimit(timeoutMs);
  const signal = AbortSignal.any([simulation.signal, limit.signal]);
  const ended = await simulateStore({ ...simulation, signal, onSpawn: limit.watch });
  return { ...ended, cpuMs: limit.usedMs, isOverLimit: limit.signal.aborted };
}

async function coverageOf(directory: string | undefined): Promise<Pick<TrialLine, 'coverage'>> {
  const goals = directory === undefined ? [] : (await readSavedAssertions(directory)).filter(isCoverage);
  // Covered ones come last, and win over others with the same message.
  const entries = goals
    .toSorted((a, b) => a.passes - b.passes)
    .map(({ message, passes }) => [message, passes > 0]);
  return goals.length === 0 ? {} : { coverage: Object.fromEntries(entries) };
}

/** Messages in run.json name files of the run directory. */
async function copyRun(from: string, to: string): Promise<string> {
  await cp(from, to, { recursive: true, verbatimSymlinks: true });
  const file = join(to, 'run.json');
  const inJson = (path: string): string => JSON.stringify(path).slice(1, -1);
  const text = await readFile(file, 'utf8');
  await writeFile(
    file,
    text.replaceAll(inJson(from), () => inJson(to)),
  );
  return to;
}

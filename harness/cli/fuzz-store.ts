// `faultline fuzz --system FILE`: simulated tests of a store, seed by seed. Runs with a violation are kept, and repeated before they are
// said to repeat.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { makeLiveChecker } from '../../checkers/online/make-live-checker.ts';
import { systemNamed } from '../../cluster/systems/registry.ts';
import { parseTestArguments } from '../campaigns/fuzz/read-command.ts';
import { Tally, type TrialLine } from '../campaigns/fuzz/tally.ts';
import { drawTest, type StoreSearch } from '../campaigns/simulation/draw-test.ts';
import { keptSeeds, seedsToTry } from '../campaigns/simulation/kept-seeds.ts';
import { saveCalls } from '../campaigns/simulation/saved-calls.ts';
import { judgeSimulation, simulateStore } from '../campaigns/simulation/simulate-store.ts';
import { writeReports } from '../check/write-reports.ts';
import { EnvironmentError } from '../core/errors.ts';
import { shellWords } from '../core/process/shell-words.ts';
import { simulatedMachines } from '../environments/machines/provider.ts';
import { wordsFor } from '../plan/flag-values.ts';
import { planArguments } from '../plan/plan-arguments.ts';
import { isStoreFile, isSystemFile, systemFromFile } from '../plan/system-file.ts';
import type { TestArguments } from '../plan/test-options.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { faultNames, faultNeeds, leastNodes, parseFaultNames } from '../run/nemesis/registry.ts';
import { openRunFolder } from '../run/run-folder/run-folder.ts';
import type { TestPlan } from '../run/test-plan.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { StatusLine } from '../terminal/status-line.ts';
import type { FuzzArguments } from './arguments/fuzz-arguments.ts';
import { fuzzExitCode } from './fuzz-command.ts';
import { fuzzPlan } from './fuzz-plan.ts';

/** Faults that need the store's administration, or the names of its files, or that a store need not survive. */
const excluded = [
  'membership',
  'transfer',
  'snapshot',
  'move-shard',
  'leave-group',
  'stop-group',
  'corrupt',
  'upgrade',
  'monotonic',
];

const frequent = ['partition', 'power', 'pause', 'kill', 'reset', 'clock', 'crash-voter'];

/** So many first tests that fail without a verdict end the search. */
const mostFailures = 3;

export async function fuzzStore(args: FuzzArguments & { readonly system: string }): Promise<number> {
  const plan = fuzzPlan(args);
  const entry = systemNamed(args.system);
  const nodes = args.nodes ?? (entry?.nodes.most === 1 ? 1 : undefined);
  const system = isSystemFile(args.system) ? await systemFromFile(args.system, 'sim') : entry?.make({});
  const faults = args.nemesis === undefined ? survivable(nodes) : parseFaultNames(args.nemesis);
  const described: StoreSearch = {
    system: args.system,
    workload: args.workload ?? 'register',
    ...(nodes !== undefined && { nodes: String(nodes) }),
    promise: wordsFor({ consistency: args.consistency, allow: args.allow }),
    ...(system?.syncsLater === true && { syncsLater: true }),
    canFollowLeader: args.consistency === undefined && (await isStoreFile(args.system)),
    faults,
    frequent: frequent.filter((fault) => faults.includes(fault)),
  };
  const { name, checker } = (await planOf(drawTest(described, plan.firstSeed), plan.corpus)).plan.summary;
  const search = { ...described, endsEarly: checker !== undefined && makeLiveChecker(checker) !== undefined };
  const kept = await keptSeeds(join(plan.corpus, name));
  const seeds = seedsToTry(kept, plan);
  const status = new StatusLine();
  const interruption = onInterrupt(
    (text) => status.print(text),
    () => process.exit(exitCodes.interrupted),
    'runs with a finding are saved',
  );
  if (kept.length > 0)
    status.print(`trying first the seeds of earlier findings in ${plan.corpus}: ${kept.join(', ')}`);
  const tally = new Tally();
  const begun = performance.now();
  let isOver = false;
  const work = async (): Promise<void> => {
    while (!isOver && !interruption.signal.aborted && performance.now() - begun <= plan.limitMs) {
      const seed = seeds.next().value;
      if (seed === undefined) return;
      const line = await tryStore(search, seed, plan.corpus, interruption.signal);
      if (interruption.signal.aborted) return;
      tally.add(line);
      const { finding, kept: folder } = line;
      if (plan.json) process.stdout.write(`${JSON.stringify(line)}\n`);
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
  text.write(`${tally.line(performance.now() - begun)}\n`);
  if (tally.firstKept !== undefined)
    text.write(`Next: ${shellWords(['faultline', 'shrink', tally.firstKept])}\n`);
  return fuzzExitCode(tally, interruption.signal.aborted);
}

/** The faults that every store should survive, and that can be simulated. */
function survivable(nodes = 3): readonly string[] {
  return faultNames.filter(
    (fault) =>
      !excluded.includes(fault) &&
      leastNodes(fault) <= nodes &&
      faultNeeds(fault).every((need) => simulatedMachines.never?.(need) === undefined),
  );
}

async function planOf(
  words: readonly string[],
  out: string,
): Promise<{ args: TestArguments; plan: TestPlan }> {
  const args = await parseTestArguments(words);
  return { args, plan: (await planArguments(args, words, { out })).plan };
}

/** Runs the test of one seed, and again if it has a finding. */
async function tryStore(
  search: StoreSearch,
  seed: number,
  corpus: string,
  signal: AbortSignal,
): Promise<TrialLine> {
  const words = drawTest(search, seed);
  const { args, plan } = await planOf(words, corpus);
  const place = await mkdtemp(join(tmpdir(), 'faultline-fuzz-'));
  const simulate = (out: string, trace?: string) =>
    simulateStore({
      ...(trace !== undefined && { trace }),
      args,
      words,
      out,
      signal,
      plan: plan.summary,
      directory: process.cwd(),
      onLine: () => {},
    });
  try {
    const { exitCode, facts } = await simulate(place);
    const isUnknown = exitCode === exitCodes.unknown;
    const line = {
      seed,
      digest: facts?.hash ?? '',
      simulatedMs: facts?.simulatedMs ?? 0,
      events: facts?.calls ?? 0,
      isUnknown,
      faults: plan.faults,
    };
    if (exitCode === exitCodes.valid || isUnknown || signal.aborted) return line;
    // The repetition is the run that is kept.
    const trace = join(place, 'calls.txt');
    const again = await simulate(corpus, trace);
    if (again.folder === undefined) throw new EnvironmentError(`exit code ${exitCode}`);
    await saveCalls(trace, again.folder);
    const run = await judgeSimulation(again.folder, plan);
    await writeReports(run, openRunFolder(again.folder), () => {});
    const repeats = again.facts?.hash === facts?.hash ? 'repeats' : 'the repetition was another run';
    const kind = exitCode === exitCodes.violation ? 'violation' : 'harness';
    return {
      ...line,
      finding: { kind, summary: `${run.verdict.sentence} [${repeats}]` },
      kept: again.folder,
    };
  } catch (error) {
    if (!(error instanceof EnvironmentError)) throw error;
    const finding = { kind: 'harness', summary: error.message } as const;
    return { seed, digest: '', simulatedMs: 0, events: 0, isUnknown: false, finding };
  } finally {
    await rm(place, { recursive: true, force: true });
  }
}

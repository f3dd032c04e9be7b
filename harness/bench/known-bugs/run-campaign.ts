// Runs one `faultline fuzz` campaign until it has shown all its known bugs or used its CPU budget, and classifies every finding.

import { chown, mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import type { CheckResult } from '../../../checkers/checker.ts';
import { findingLabel } from '../../campaigns/fuzz/campaign-news.ts';
import type { TrialLine } from '../../campaigns/fuzz/trial-line.ts';
import { treeCpuMs } from '../../core/process/cpu-time.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { compactionsOf } from './compactions.ts';
import type { Campaign, ObservedFinding } from './known-bugs.ts';

export interface Sighting {
  readonly seed: number;
  /** Since the start of the campaign, including the repetitions of findings. */
  readonly cpuMs: number;
  /** Undefined if the corpus already had enough findings with the same signature. */
  readonly run: string | undefined;
}

export interface CampaignResult {
  readonly trials: number;
  readonly cpuMs: number;
  /** The system calls of the nodes in its trials. */
  readonly calls: number;
  /** Until the first finding was printed. */
  readonly printedCpuMs?: number | undefined;
  /** The first sighting of each bug, by its number. */
  readonly found: ReadonlyMap<number, Sighting>;
  /** Findings that match none of the campaign's bugs. */
  readonly others: readonly TrialLine[];
}

interface CampaignOptions {
  /** The main module of the build to measure. */
  readonly tool: string;
  readonly firstSeed: number;
  /** A new directory: a corpus of earlier findings would be tried first. */
  readonly directory: string;
  readonly env: Readonly<Record<string, string>>;
  readonly budgetMs: number;
  /** It goes on past `budgetMs` until its nodes have made this many system calls. */
  readonly minCalls?: number;
  readonly onTrial: (line: TrialLine, cpuMs: number) => void;
}

const nobody = 65_534;

/** Throws if `fuzz` exits early. */
export async function runCampaign(
  { system, bugs, needsUser }: Pick<Campaign, 'system' | 'bugs' | 'needsUser'>,
  { tool, firstSeed, directory, env, budgetMs, minCalls = 0, onTrial }: CampaignOptions,
): Promise<CampaignResult> {
  await mkdir(directory, { recursive: true });
  const dropsRoot = needsUser === true && process.getuid?.() === 0;
  if (dropsRoot) await chown(directory, nobody, nobody);
  const argv = ['fuzz', ...system, '--seeds', `${firstSeed}..`, '--for', '24h', '--jobs', '1', '--json'];
  const child = execa(process.execPath, [tool, ...argv], {
    cwd: directory,
    env: { ...env, ...(dropsRoot && { HOME: directory }) },
    ...(dropsRoot && { uid: nobody, gid: nobody }),
    reject: false,
  });
  const found = new Map<number, Sighting>();
  const others: TrialLine[] = [];
  let [trials, cpuMs, calls, lastSampleMs, isDone] = [0, 0, 0, 0, false];
  // The time of a simulator that was killed vanishes from the process tree, so only increases count.
  const sample = (): void => {
    const sampleMs = treeCpuMs(child.pid ?? 0);
    cpuMs += Math.max(0, sampleMs - lastSampleMs);
    lastSampleMs = sampleMs;
  };
  const sampler = setInterval(sample, 1_000).unref();
  let printedCpuMs: number | undefined;
  createInterface({ input: child.stderr }).on('line', (text) => {
    if (isDone || !text.includes(`: ${findingLabel}`)) return;
    sample();
    printedCpuMs ??= cpuMs;
  });
  for await (const text of createInterface({ input: child.stdout })) {
    if (isDone) continue;
    const line = JSON.parse(text) as TrialLine;
    const { seed, finding, kept: run } = line;
    sample();
    trials++;
    calls += line.events;
    onTrial(line, cpuMs);
    if (finding?.kind === 'violation') {
      const sighting = { seed, cpuMs, run };
      const violation = await readFinding(line);
      const shown = bugs.filter(({ matches }) => matches(violation));
      for (const { number } of shown) found.set(number, found.get(number) ?? sighting);
      if (shown.length === 0) others.push(line);
    } else if (finding?.kind === 'harness') others.push(line);
    isDone = (cpuMs >= budgetMs && calls >= minCalls) || found.size === bugs.length;
    if (!isDone) continue;
    clearInterval(sampler);
    child.kill('SIGINT');
  }
  const { stderr } = await child;
  if (!isDone) throw new Error(`faultline ${argv.join(' ')} stopped: ${stderr.split('\n').at(-1)}`);
  return { trials, cpuMs, calls, printedCpuMs, found, others };
}

/** Without a saved run, only its violations and faults are known. */
async function readFinding({ kept, faults = [], violations = [] }: TrialLine): Promise<ObservedFinding> {
  if (kept === undefined) {
    const counts = Object.fromEntries(
      violations.map(({ signature }) => [signature.replace('watch: ', ''), 1]),
    );
    return { violations, failedChecks: [], counts, faults };
  }
  const { result } = JSON.parse(await readFile(join(kept, 'results.json'), 'utf8')) as {
    result: CheckResult;
  };
  const failed = Object.entries(result.parts ?? {}).filter(([, { validity }]) => validity === 'invalid');
  const { history, plan } = await readSavedRun(kept);
  const readLog = (node: string) => readFile(join(kept, 'nodes', node, 'log.txt'), 'utf8').catch(() => '');
  return {
    violations,
    failedChecks: failed.map(([name]) => name),
    counts: Object(result.parts?.['kv']?.details),
    faults,
    compactions: compactionsOf([...history]),
    logs: await Promise.all(plan.nodes.map(readLog)),
  };
}

// Runs one `faultline fuzz` campaign until it has shown all its known bugs or used its CPU budget, and classifies every finding.

import { chown, mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import type { CheckResult } from '../../../checkers/checker.ts';
import { treeCpuMs } from '../../core/process/cpu-time.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import type { TrialLine } from '../fuzz/trial-line.ts';
import type { Campaign, ObservedFinding } from './known-bugs.ts';

export interface Sighting {
  readonly seed: number;
  /** Since the start of the campaign, including the repetitions of findings. */
  readonly cpuMs: number;
  readonly run: string;
}

export interface CampaignResult {
  readonly trials: number;
  readonly cpuMs: number;
  /** The first sighting of each bug, by its number. */
  readonly found: ReadonlyMap<number, Sighting>;
  /** Findings that match none of the campaign's bugs. */
  readonly others: readonly TrialLine[];
}

interface CampaignOptions {
  /** A new directory: a corpus of earlier findings would be tried first. */
  readonly directory: string;
  readonly env: Readonly<Record<string, string>>;
  readonly budgetMs: number;
  readonly onTrial: (line: TrialLine, cpuMs: number) => void;
}

const nobody = 65_534;

/** Throws if `fuzz` exits early. */
export async function runCampaign(
  { system, bugs, needsUser }: Campaign,
  { directory, env, budgetMs, onTrial }: CampaignOptions,
): Promise<CampaignResult> {
  await mkdir(directory, { recursive: true });
  const dropsRoot = needsUser === true && process.getuid?.() === 0;
  if (dropsRoot) await chown(directory, nobody, nobody);
  const argv = ['fuzz', ...system, '--for', '24h', '--jobs', '1', '--json'];
  const child = execa(process.execPath, [scriptPath('harness/cli/main.ts'), ...argv], {
    cwd: directory,
    env: { ...env, ...(dropsRoot && { HOME: directory }) },
    ...(dropsRoot && { uid: nobody, gid: nobody }),
    reject: false,
  });
  const found = new Map<number, Sighting>();
  const others: TrialLine[] = [];
  let [trials, cpuMs, isDone] = [0, 0, false];
  for await (const text of createInterface({ input: child.stdout })) {
    if (isDone) continue;
    const line = JSON.parse(text) as TrialLine;
    const { seed, finding, kept: run } = line;
    cpuMs = treeCpuMs(child.pid ?? 0);
    trials++;
    onTrial(line, cpuMs);
    if (finding?.kind === 'violation' && run !== undefined) {
      const violation = await readFinding(run, line.faults ?? []);
      const shown = bugs.filter(({ matches }) => matches(violation));
      for (const { number } of shown) found.set(number, found.get(number) ?? { seed, cpuMs, run });
      if (shown.length === 0) others.push(line);
    } else if (finding?.kind === 'harness') others.push(line);
    isDone = cpuMs >= budgetMs || found.size === bugs.length;
    if (isDone) child.kill('SIGINT');
  }
  const { stderr } = await child;
  if (!isDone) throw new Error(`faultline ${argv.join(' ')} stopped: ${stderr.split('\n').at(-1)}`);
  return { trials, cpuMs, found, others };
}

async function readFinding(run: string, faults: readonly string[]): Promise<ObservedFinding> {
  const { result } = JSON.parse(await readFile(join(run, 'results.json'), 'utf8')) as { result: CheckResult };
  const failed = Object.entries(result.parts ?? {}).filter(([, { validity }]) => validity === 'invalid');
  return {
    failed: Object.fromEntries(failed.map(([name, { summary }]) => [name, summary])),
    counts: Object(result.parts?.['kv']?.details),
    faults,
  };
}

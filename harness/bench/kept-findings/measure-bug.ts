// Takes one bug through `test` or `fuzz`, `why` and `keep`, and runs the kept finding with fresh seeds.

import { existsSync } from 'node:fs';
import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { extname, join } from 'node:path';
import { execa } from 'execa';
import type { TrialLine } from '../../campaigns/fuzz/trial-line.ts';
import type { Gate } from '../../campaigns/gate/gate.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { splitCommand } from '../../plan/flags/config-command.ts';
import type { InjectedBug } from './injected-bugs.ts';

export const freshSeeds = 10;
const fixedSeeds = 3;
/** Far from the seeds that `keep` measures with. */
const firstFreshSeed = 1_000_000;
/** After this time, `keep` is interrupted as by Ctrl-C. */
const keepTimeoutMs = 150_000;
/** Holds the path of the bug's invalid run, or nothing if no search found one. */
const runPointer = 'invalid-run.txt';

export type Measurement =
  | { readonly form: 'not found' }
  | { readonly form: 'nothing'; readonly keepMs: number }
  | {
      readonly form: 'scenario' | 'schedule';
      readonly keepMs: number;
      readonly failures: number;
      readonly fixedVerdicts: readonly string[];
    };

/** A directory in which one `faultline` binary runs. */
interface Project {
  readonly binary: string;
  readonly directory: string;
  readonly env: InjectedBug['env'];
}

/** Reuses the invalid run in `directory`, and what `why` made of it. */
export async function measureBug(bug: InjectedBug, binary: string, directory: string): Promise<Measurement> {
  const project = { binary, directory, env: bug.env };
  const pointer = join(directory, runPointer);
  if (!existsSync(pointer)) await writeFile(pointer, await findAndMinimize(bug, project));
  const run = await readFile(pointer, 'utf8');
  if (run === '') return { form: 'not found' };

  const findings = join(directory, 'faultline-findings');
  await rm(findings, { recursive: true, force: true });
  await mkdir(findings);
  const startedAt = performance.now();
  await faultline(project, ['keep', run], keepTimeoutMs);
  const keepMs = performance.now() - startedAt;
  const [file] = await readdir(findings);
  if (file === undefined) return { form: 'nothing', keepMs };

  const argv = await firstTry(project);
  const verdicts = await repeat(project, argv, freshSeeds);
  return {
    form: extname(file) === '.json' ? 'schedule' : 'scenario',
    keepMs,
    failures: verdicts.filter((verdict) => verdict === 'violation').length,
    fixedVerdicts: await repeat({ ...project, env: {} }, withoutFlag(argv, '--mutant'), fixedSeeds),
  };
}

/** Resolves to the path of an invalid run, which is empty if there is none. */
async function findAndMinimize({ store, searches }: InjectedBug, project: Project): Promise<string> {
  await mkdir(project.directory, { recursive: true });
  if (store !== undefined) await cp(store, project.directory, { recursive: true });
  for (const search of searches) {
    const { exitCode, stdout, stderr } = await faultline(project, [...search, '--json']);
    if (exitCode === exitCodes.usage) throw new Error(stderr);
    if (exitCode !== exitCodes.violation) continue;
    const run = search[0] === 'fuzz' ? keptTrial(stdout) : (JSON.parse(stdout).directory as string);
    await faultline(project, ['why', run, '--time-budget', '90s']);
    return run;
  }
  return '';
}

function keptTrial(jsonLines: string): string {
  const lines = jsonLines.split('\n').map((line) => JSON.parse(line) as TrialLine);
  return lines.find(({ finding, kept }) => finding?.kind === 'violation' && kept !== undefined)?.kept ?? '';
}

/** The arguments with which a gate tries the finding, without the seed. */
async function firstTry(project: Project): Promise<readonly string[]> {
  const { stdout } = await faultline(project, ['gate', '--dry-run', '--json']);
  const { tests } = JSON.parse(stdout) as { tests: readonly { command: string }[] };
  return withoutFlag(splitCommand(tests[0]?.command ?? ''), '--seed');
}

async function repeat(project: Project, argv: readonly string[], runs: number): Promise<readonly string[]> {
  const flags = ['--seed', String(firstFreshSeed), '--repeat', String(runs), '--json'];
  const { results } = JSON.parse((await faultline(project, [...argv, ...flags])).stdout) as Gate;
  return Object.values(results).map(({ attempts }) => attempts.at(-1)?.conclusion ?? 'not run');
}

function withoutFlag(argv: readonly string[], flag: string): readonly string[] {
  return argv.includes(flag) ? argv.toSpliced(argv.indexOf(flag), 2) : argv;
}

/** Saves the command's output in the project, as `keep.log` for `keep`. */
async function faultline({ binary, directory, env }: Project, argv: readonly string[], timeout = 0) {
  const interruption = { timeout, killSignal: 'SIGINT', forceKillAfterDelay: false } as const;
  const result = await execa(binary, argv, { cwd: directory, env, reject: false, ...interruption });
  await writeFile(join(directory, `${argv[0]}.log`), `${result.stderr}\n${result.stdout}\n`);
  return result;
}

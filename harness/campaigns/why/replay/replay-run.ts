// Repeats a simulated run from its directory and compares the new recording with the old one byte by byte.

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { reportLink } from '../../../../reports/text/report-link.ts';
import { singleLine } from '../../../../reports/text/safe-text.ts';
import { UsageError } from '../../../core/errors.ts';
import { exitCodeOf, exitCodes, worstExitCode } from '../../../core/exit-codes.ts';
import { version } from '../../../core/version.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import { readSimulatedTest } from '../../../plan/config/test-of-run.ts';
import { planConfig } from '../../../plan/plan-config.ts';
import { readSavedRun } from '../../../run-directory/read-run.ts';
import { hasReport } from '../../../run-directory/result-location.ts';
import { linuxSimulator } from '../../../simulator/provider.ts';
import { executeTest, saveReports } from '../../runner/execute-test.ts';
import { trustedConfig } from './trusted-config.ts';

interface ReplayOptions {
  /** The user's copy of the run's adapter. */
  readonly system?: string | undefined;
  /** The moment to stop at. */
  readonly debug?: string | undefined;
  /** Called with the run's test before it starts. */
  readonly prepare?: (config: SavedConfig) => Promise<void>;
}

/**
 * Resolves with the exit code of the repeated run, or with a failure code if the recordings differ. Throws UsageError for a
 * run that cannot be repeated.
 */
export async function replayRun(
  directory: string,
  out: string,
  { system, debug, prepare }: ReplayOptions = {},
): Promise<number> {
  const config = await trustedConfig(directory, await readSimulatedTest(directory), system);
  const { plan } = await planConfig({ ...config, out });
  await prepare?.(config);
  if (debug !== undefined) {
    if (plan.environment !== linuxSimulator) throw cannotDebug(directory);
    return (await import('./debug-run.ts')).debugRun({ recorded: directory, plan, wanted: debug, out });
  }
  if (plan.environment === linuxSimulator)
    return (await import('../../simulation/replay-store.ts')).replayStore(directory, plan, config);
  const saved = await readSavedRun(directory);
  const made = saved.versions['faultline'] ?? 'unknown';
  const say = (text: string) => void process.stdout.write(`${singleLine(text)}\n`);
  const isOfOtherVersion =
    made !== version() || saved.plan.additions.join() !== plan.summary.additions.join();
  if (isOfOtherVersion)
    say(
      `${directory} was recorded by another build of Faultline (${made}), so the same seed may produce a different run.`,
    );
  const { run, directory: again } = await executeTest(plan, { hasUserCode: false }, saveReports);
  const differences = await differencesOf(directory, again.path, saved.partial);
  say(run.verdict.sentence);
  for (const { file, what } of differences) say(`${file}: ${what}`);
  const isSame = differences.every(({ isSame }) => isSame);
  const same = saved.partial
    ? 'The replay is identical to the recorded run, as far as it was recorded.'
    : 'The replay is identical to the recorded run, byte for byte.';
  say(isSame ? same : 'The replay differs from the recorded run.');
  say(`Report: ${reportLink(again.path, hasReport(again.path))}`);
  const code = exitCodeOf(run.verdict.conclusion);
  if (isSame) return code;
  return worstExitCode([code, isOfOtherVersion ? exitCodes.unknown : exitCodes.harnessFailure]);
}

export function cannotDebug(path: string): UsageError {
  return new UsageError(
    `--debug: ${path} ran the built-in register, whose simulated nodes are not processes; remove --debug`,
  );
}

interface Comparison {
  readonly file: string;
  readonly isSame: boolean;
  readonly what: string;
}

/** Compares recordings only: the verdict follows from them, and the wording of reports depends on the version. */
export async function differencesOf(
  before: string,
  after: string,
  isPartial: boolean,
): Promise<readonly Comparison[]> {
  const files = ['history.jsonl', 'leaders.jsonl', ...(await logsIn(after))];
  return Promise.all(
    files.map(async (file): Promise<Comparison> => {
      const [one, two] = await Promise.all([bytesOf(join(before, file)), bytesOf(join(after, file))]);
      const comparison = (isSame: boolean, what: string): Comparison => ({ file, isSame, what });
      if (one === undefined || two === undefined) {
        const isSame = one === two || isPartial;
        return comparison(isSame, one === undefined ? 'only in the replay' : 'missing from the replay');
      }
      if (one.equals(two)) return comparison(true, `identical (${one.length} bytes)`);
      if (isPartial && two.subarray(0, one.length).equals(one))
        return comparison(
          true,
          `identical for the ${one.length} bytes that were recorded (${two.length} in the replay)`,
        );
      return comparison(false, `first differs at byte ${firstDifference(one, two)}`);
    }),
  );
}

async function logsIn(directory: string): Promise<readonly string[]> {
  const nodes = await readdir(join(directory, 'nodes')).catch((): string[] => []);
  return nodes.sort().map((node) => `nodes/${node}/log.txt`);
}

/** Undefined if the file cannot be read. */
async function bytesOf(path: string): Promise<Buffer | undefined> {
  return readFile(path).catch(() => undefined);
}

function firstDifference(one: Buffer, two: Buffer): number {
  let at = 0;
  while (at < one.length && at < two.length && one[at] === two[at]) at += 1;
  return at;
}

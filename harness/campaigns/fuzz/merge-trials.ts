// `faultline merge` for the shards of a fuzz campaign, from their lines of `faultline fuzz --json`.

import { open } from 'node:fs/promises';
import { parseJson } from '../../../checkers/json.ts';
import { plural } from '../../../checkers/plural.ts';
import { UsageError } from '../../core/errors.ts';
import { formatDurationMs } from '../../plan/flags/duration.ts';
import { exitCodes } from '../../run/exit-codes.ts';
import { findingLine, fuzzExitCode, Tally, type TrialLine } from './tally.ts';

/** A shard that has no trials, or was killed, does not count as a pass. */
export async function mergeTrials(files: readonly string[]): Promise<number> {
  const tally = new Tally();
  const missing: string[] = [];
  for (const file of files) {
    const before = tally.trials;
    for await (const line of trialLines(file)) {
      if (line === undefined) {
        missing.push(`${file} ends in the middle of a line, so its shard was killed`);
        continue;
      }
      tally.add(line);
      const { finding } = line;
      if (finding !== undefined)
        process.stdout.write(`${findingLine(line, `${finding.kind}: ${finding.summary}`)}\n`);
    }
    if (tally.trials === before) missing.push(`${file} has no trials`);
  }
  const simulated = formatDurationMs(Math.round(tally.simulatedMs / 1000) * 1000);
  const trials = `${plural(tally.trials, 'trial')} from ${plural(files.length, 'shard')}`;
  for (const line of [...missing, ...tally.advice]) process.stderr.write(`${line}\n`);
  process.stdout.write(`${[trials, `${simulated} simulated`, ...tally.results].join('; ')}\n`);
  const code = fuzzExitCode(tally, false);
  return code === exitCodes.valid && missing.length > 0 ? exitCodes.unknown : code;
}

/** Undefined for a last line that is incomplete. Throws UsageError. */
async function* trialLines(file: string): AsyncGenerator<TrialLine | undefined> {
  await using handle = await open(file);
  let number = 0;
  let broken: number | undefined;
  for await (const text of handle.readLines({ autoClose: false })) {
    number++;
    if (broken !== undefined) break;
    if (text.trim() === '') continue;
    const trial = parseJson(text) as Partial<TrialLine> | undefined;
    if (typeof trial?.seed === 'number' && typeof trial.digest === 'string') yield trial as TrialLine;
    else broken = number;
  }
  if (broken === undefined) return;
  if (broken < number || broken === 1)
    throw new UsageError(
      `merge ${file}: line ${broken} is not a trial; expected the output of "faultline fuzz --json"`,
    );
  yield undefined;
}

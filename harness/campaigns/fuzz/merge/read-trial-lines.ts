// Reads a shard's trials.jsonl, or the output of `faultline fuzz --json`.

import * as v from 'valibot';
import { parseJson } from '../../../../checkers/json.ts';
import { openFile } from '../../../../checkers/open-file.ts';
import { UsageError } from '../../../core/errors.ts';
import { migrateTrialLine } from '../../../stored/campaign.ts';
import { type TrialLine, trialLineShape } from '../trial-line.ts';

/** Undefined for a last line that is incomplete. Throws UsageError. */
export async function* trialLines(file: string): AsyncGenerator<TrialLine | undefined> {
  await using handle = await openFile(file);
  let number = 0;
  let broken: number | undefined;
  for await (const text of handle.readLines({ autoClose: false })) {
    number++;
    if (broken !== undefined) break;
    if (text.trim() === '') continue;
    const parsed = v.safeParse(trialLineShape, migrateTrialLine(parseJson(text.trim())));
    if (parsed.success) yield parsed.output;
    else broken = number;
  }
  if (broken === undefined) return;
  if (broken < number || broken === 1)
    throw new UsageError(
      `merge ${file}: line ${broken} is not a trial; expected the output of "faultline fuzz --json"`,
    );
  yield undefined;
}

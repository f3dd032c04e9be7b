// Checks a file's calls under each of their plausible readings, including another start than an empty store.

import type { CheckResult } from '../checker.ts';
import { hasAttemptedWrite, showsData } from '../evidence/count-writes.ts';
import { noAcknowledgedWrite } from '../evidence/evidence.ts';
import { objectCalls } from '../evidence/object-calls.ts';
import { phases } from '../faults/fault-spans.ts';
import type { LoadedHistory } from '../history/history-reader.ts';
import { hasOperation } from '../history/operation-kinds.ts';
import { modelNamed } from '../objects/registry.ts';
import { decideReadings } from '../readings/decide-readings.ts';
import { askAboutStart, assumedStart } from '../readings/initial-values.ts';
import type { Reading } from '../readings/reading.ts';
import { type KnownCalls, objectOf, type RecordedOptions } from './recorded-calls.ts';

export type CheckedCalls = KnownCalls & { readonly result: CheckResult };

/** `check` gets the options with the initial value that its reading tries. */
export function decideRecorded<Checked extends CheckedCalls>(
  settled: LoadedHistory,
  options: RecordedOptions,
  check: (reading: Reading, options: RecordedOptions) => Promise<Checked>,
): Promise<Checked> {
  return decideReadings<Checked>(
    async (reading) => {
      const checked = await check(reading, { ...options, initial: assumedStart(reading) ?? options.initial });
      const isInDoubt = checked.result.validity === 'invalid' && isStartOpen(settled, options);
      return isInDoubt ? { ...checked, result: doubtingStart(checked, reading) } : checked;
    },
    options.assume,
    settled.history.length,
  );
}

/** Whether nothing says what the store held at the start. Faultline's own runs and Maelstrom's broadcasts start empty. */
function isStartOpen(loaded: LoadedHistory, { initial, hasCustomModel }: RecordedOptions): boolean {
  return (
    initial === undefined && !hasCustomModel && phases(loaded.history).length === 0 && !hasBroadcasts(loaded)
  );
}

export function hasBroadcasts({ history }: LoadedHistory): boolean {
  return hasOperation(history, ({ f }) => f === 'broadcast');
}

/** A violation that another start could explain raises that question, unless the history holds no data at all. */
function doubtingStart({ result, loaded: { history }, spec }: CheckedCalls, reading: Reading): CheckResult {
  const calls = objectCalls[objectOf(spec)];
  if (calls !== undefined && !hasAttemptedWrite(history, calls) && !showsData(history, calls))
    return { validity: 'unknown', summary: `nothing to check: ${noAcknowledgedWrite}` };
  if (spec.checker === 'linearizable' || (spec.checker === 'consistency' && spec.level !== 'eventual'))
    askAboutStart(reading, history, result, modelNamed(spec.model)?.makeFromUnknown !== undefined);
  return result;
}

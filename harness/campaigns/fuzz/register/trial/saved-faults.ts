// What the nemesis did in a trial. A saved trial repeats these calls, since another version may draw others from its seed.

import * as v from 'valibot';
import { parseFaultRecord } from '../../../../../checkers/faults/fault-record.ts';
import type { History } from '../../../../../checkers/history/history.ts';
import type { Json } from '../../../../../checkers/json.ts';
import { plural } from '../../../../../checkers/plural.ts';
import { defined } from '../../../../core/defined.ts';
import { nanosPerMs } from '../../../../core/time/clock.ts';
import { faultDescriptions } from '../../../../nemesis/registry.ts';
import { timedFaults } from '../../../../scenario/listed-steps.ts';
import type { Script } from '../../../../scenario/script.ts';

export const savedFaultsShape = v.pipe(
  v.array(
    v.strictObject({
      /** Time since operations began. */
      atMs: v.pipe(v.number(), v.finite(), v.minValue(0)),
      f: v.string(),
      value: v.exactOptional(v.custom<Json>((value) => value !== undefined)),
      /** The call took effect. */
      applied: v.boolean(),
    }),
  ),
  v.readonly(),
);

export type SavedFaults = v.InferOutput<typeof savedFaultsShape>;

/** The calls of the main phase. */
export function faultsIn(history: History): SavedFaults {
  const calls: SavedFaults[number][] = [];
  for (let index = 0; index < history.length; index++) {
    if (history.process(index) !== 'nemesis' || history.type(index) !== 'invoke') continue;
    const { time, f, value } = history.op(index);
    if (f === 'phase' && value === 'recovery') break;
    if (f === 'phase') continue;
    const completion = history.partner(index);
    const applied = completion >= 0 && parseFaultRecord(history.value(completion))?.status === 'applied';
    calls.push({ atMs: time / nanosPerMs, f, ...(value !== undefined && { value }), applied });
  }
  return calls;
}

export function scriptOfFaults(faults: SavedFaults): Script {
  return timedFaults(faults.map(({ atMs, f, value }) => ({ atMs, f, ...defined({ value }) })));
}

/** Undefined if each kind of injection took effect as often as in the saved run. */
export function describeMissedFaults(saved: SavedFaults, got: SavedFaults): string | undefined {
  const count = (calls: SavedFaults, f: string): number =>
    calls.filter((call) => call.applied && call.f === f).length;
  const missed = faultDescriptions
    .flatMap(({ band }) => band.from)
    .filter((f, i, all) => all.indexOf(f) === i && count(got, f) < count(saved, f))
    .map((f) => `${f} took effect ${count(got, f)} of ${plural(count(saved, f), 'time')}`);
  return missed.length === 0 ? undefined : `the trial did not get its saved faults: ${missed.join(', ')}`;
}

// Evidence from other keys that a missed write was not lost. Its own key cannot show that once it has been overwritten.

import { minOf } from '../../extremes.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import { sameValue } from '../../json.ts';
import { isBefore } from './explanation.ts';

/**
 * A write that the node of a `missed` one acknowledged after it and before `reader` ended, and that a final read found. Only keys that
 * were written once count, and none of those written in that time may be missing.
 */
export function findSurvivingWrite(
  history: History,
  finalIndex: number,
  missed: readonly Operation[],
  reader: Operation,
): Operation | undefined {
  const onlyWrites = new Map<string, Operation | undefined>();
  const finalReads = new Map<string, Operation>();
  for (let index = 0; index < history.length; index++) {
    if (history.type(index) !== 'invoke' || history.isNemesis(index)) continue;
    const operation = history.operation(index);
    const { key, f } = operation?.call ?? {};
    if (operation === undefined || key === undefined) continue;
    if (f !== 'read') onlyWrites.set(key, onlyWrites.has(key) ? undefined : operation);
    else if (index > finalIndex && operation.result !== undefined) finalReads.set(key, operation);
  }
  const firstMissedAt = minOf(missed.map(({ completedAt }) => completedAt));
  const between = [...onlyWrites].flatMap(([key, write]) => {
    const read = finalReads.get(key);
    if (write?.call.f !== 'write' || read === undefined) return [];
    if (write.invokedAt < firstMissedAt || write.completedAt > reader.completedAt) return [];
    return { write, hasSurvived: sameValue(read.result?.value, write.call.value) };
  });
  if (between.some(({ hasSurvived }) => !hasSurvived)) return undefined;
  return between.find(({ write }) => missed.some((one) => one.node === write.node && isBefore(one, write)))
    ?.write;
}

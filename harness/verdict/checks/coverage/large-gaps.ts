// What a run's large values have left unchecked, and what its user can do about that. Pure.

import { type UncheckedItem, unchecked } from '../../../../checkers/unchecked-item.ts';
import { bytesText } from '../../../core/bytes-text.ts';
import { type LargeCalls, sizesText, type TriedSizes } from '../../../facts/large-values/large-calls.ts';
import { hasWrittenAll, isFinished, type SizeSearch } from '../../../facts/large-values/size-search.ts';

export const largeValuesName = 'large values';

/** The error comes last, since reports shorten a long reason. */
function gap(name: string, fact: string, advice: string, lastError: string | undefined): UncheckedItem {
  const why = `${fact}; ${advice}${lastError === undefined ? '' : `; the last error was: ${lastError}`}`;
  return unchecked({ level: 'warning', name, why });
}

export function acceptedText({ acknowledged, bytes }: LargeCalls): string {
  return `the store accepted ${acknowledged === 0 ? `no value of ${bytesText(bytes)}` : sizesText(acknowledged, bytes)}`;
}

/** `search` has seen the whole history. */
export function gapsIn(tried: TriedSizes, search: SizeSearch): readonly UncheckedItem[] {
  return [aboveLimit(tried, search), withinLimit(tried.largest, search)].filter((item) => item !== undefined);
}

function aboveLimit({ largest, refused }: TriedSizes, { isSettled }: SizeSearch): UncheckedItem | undefined {
  if (!isSettled || refused === undefined) return undefined;
  const fact = `${acceptedText(largest)}, but none of ${bytesText(refused.bytes)}`;
  const advice = `raise the store's limit, or set maxValueBytes to ${largest.bytes}`;
  return gap(`values over ${bytesText(largest.bytes)}`, fact, advice, refused.lastWriteError);
}

function withinLimit(largest: LargeCalls, search: SizeSearch): UncheckedItem | undefined {
  const { acknowledged, verified, lastWriteError, lastReadError } = largest;
  const subject = verified > 0 ? `further ${largeValuesName}` : largeValuesName;
  if (acknowledged > 0 && hasWrittenAll(search)) {
    if (verified > 0) return undefined;
    const advice = 'check that read returns long strings, or raise --final-timeout';
    return gap(subject, 'none was read back intact', advice, lastReadError);
  }
  const fact = acceptedText(largest);
  if (isFinished(search)) return gap(subject, fact, adviceOnRefusals(search), lastWriteError);
  const advice = 'check that it takes writes during the faults, or raise --time-limit';
  return gap(subject, `${fact} in time`, advice, lastWriteError);
}

function adviceOnRefusals({ isSettled, sizes, size }: SizeSearch): string {
  if (isSettled) return `give it room for ${bytesText(size.count * size.bytes)}`;
  return sizes.length > 1
    ? `${bytesText(size.bytes)} failed too, so let write take strings, or remove maxValueBytes`
    : "raise the store's limit, or lower --large-value-bytes";
}

// What a run's large values have left unchecked, and what its user can do about that. Pure.

import { bytesText } from '../../../core/bytes-text.ts';
import { type LargeCalls, sizesText, type TriedSizes } from '../../../facts/large-values/large-calls.ts';
import { hasWrittenAll, isFinished, type SizeSearch } from '../../../facts/large-values/size-search.ts';

export const largeValuesName = 'large values';

export interface Gap {
  readonly subject: string;
  readonly fact: string;
  readonly advice: string;
  readonly lastError?: string | undefined;
}

export function acceptedText({ acknowledged, bytes }: LargeCalls): string {
  return `the store accepted ${acknowledged === 0 ? `no value of ${bytesText(bytes)}` : sizesText(acknowledged, bytes)}`;
}

/** `search` has seen the whole history. */
export function gapsIn(tried: TriedSizes, search: SizeSearch): readonly Gap[] {
  return [aboveLimit(tried, search), withinLimit(tried.largest, search)].filter((gap) => gap !== undefined);
}

function aboveLimit({ largest, refused }: TriedSizes, { isSettled }: SizeSearch): Gap | undefined {
  if (!isSettled || refused === undefined) return undefined;
  return {
    subject: `values over ${bytesText(largest.bytes)}`,
    fact: `${acceptedText(largest)}, but none of ${bytesText(refused.bytes)}`,
    advice: `raise the store's limit, or set maxValueBytes to ${largest.bytes}`,
    lastError: refused.lastWriteError,
  };
}

function withinLimit(largest: LargeCalls, search: SizeSearch): Gap | undefined {
  const { acknowledged, verified, lastWriteError, lastReadError } = largest;
  const subject = verified > 0 ? `further ${largeValuesName}` : largeValuesName;
  if (acknowledged > 0 && hasWrittenAll(search)) {
    if (verified > 0) return undefined;
    const advice = 'check that read returns long strings, or raise --final-timeout';
    return { subject, fact: 'none was read back intact', advice, lastError: lastReadError };
  }
  const fact = acceptedText(largest);
  if (isFinished(search))
    return { subject, fact, advice: adviceOnRefusals(search), lastError: lastWriteError };
  const advice = 'check that it takes writes during the faults, or raise --time-limit';
  return { subject, fact: `${fact} in time`, advice, lastError: lastWriteError };
}

function adviceOnRefusals({ isSettled, sizes, size }: SizeSearch): string {
  if (isSettled) return `give it room for ${bytesText(size.count * size.bytes)}`;
  return sizes.length > 1
    ? `${bytesText(size.bytes)} failed too, so let write take strings, or remove maxValueBytes`
    : "raise the store's limit, or lower --large-value-bytes";
}

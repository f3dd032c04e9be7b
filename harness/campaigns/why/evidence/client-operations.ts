// The operations of a history as the nodes saw them: their periods, and the text by which their bytes can be recognized. Pure.

import type { History } from '../../../../checkers/history/history.ts';
import { isRead } from '../../../../checkers/history/reads.ts';
import { isJsonObject, type Json } from '../../../../checkers/json.ts';

export interface ClientOperation {
  readonly id: number;
  readonly node: string | undefined;
  readonly key: string | undefined;
  readonly from: number;
  /** The end of the history if it never completed. */
  readonly to: number;
  readonly outcome: 'ok' | 'fail' | 'info';
  readonly isRead: boolean;
  /** The values that it writes, each with its key. A read has only its key. */
  readonly needles: readonly Needle[];
}

interface Needle {
  readonly key: string | undefined;
  readonly value?: string;
}

/** How many bytes may lie between a key and its value. */
const maxGap = 40;

export function clientOperations(
  history: History,
  reads: readonly string[] | undefined,
): readonly ClientOperation[] {
  const operations: ClientOperation[] = [];
  for (let id = 0; id < history.length; id++) {
    if (history.type(id) !== 'invoke' || history.isNemesis(id)) continue;
    const { f, key, value, node } = history.op(id);
    const completion = history.partner(id);
    const type = completion === -1 ? 'info' : history.type(completion);
    operations.push({
      id,
      node,
      key,
      from: history.time(id),
      to: history.time(completion === -1 ? history.length - 1 : completion),
      outcome: type === 'invoke' ? 'info' : type,
      isRead: isRead({ f, ...(value !== undefined && { value }) }, reads),
      needles: needlesOf(key, value),
    });
  }
  return operations;
}

function needlesOf(key: string | undefined, value: Json | undefined): readonly Needle[] {
  if (typeof value === 'string' || typeof value === 'number') return [{ key, value: String(value) }];
  if (isJsonObject(value))
    return needlesOf(typeof value['key'] === 'string' ? value['key'] : key, value['value']);
  if (!Array.isArray(value)) return key === undefined ? [] : [{ key }];
  const items = value as readonly Json[];
  // A transaction lists [function, key, value], and a cas ends with its new value.
  if (!items.every((item) => Array.isArray(item))) return needlesOf(key, items.at(-1));
  return (items as readonly (readonly Json[])[]).flatMap(([, stepKey, written]) =>
    written === null || typeof stepKey === 'object' ? [] : needlesOf(String(stepKey), written),
  );
}

export function hasValue({ needles }: ClientOperation): boolean {
  return needles.some(({ value }) => value !== undefined);
}

/** Where the bytes name the operation's key, next to its value if it has one. -1 if they do not. */
export function mentionAt({ needles }: ClientOperation, bytes: string): number {
  for (const { key, value } of needles) {
    const [first = '', second] = [key, value].filter((text) => text !== undefined);
    const others = second === undefined ? undefined : occurrences(second, bytes);
    const isNear = (at: number): boolean =>
      others?.some((other) =>
        other >= at + first.length ? other - at - first.length <= maxGap : other < at && at - other <= maxGap,
      ) ?? true;
    const found = occurrences(first, bytes).find(isNear);
    if (found !== undefined) return found;
  }
  return -1;
}

/** Ignores the text within a longer number: `k1` is not in `k12`, and `1` is not in `HTTP/1.1` or `10.0.0.1`. */
function occurrences(text: string, bytes: string): readonly number[] {
  if (text === '') return [];
  const wanted = Buffer.from(text).toString('latin1');
  const isPartOfNumber = (from: number, to: number): boolean =>
    (/^\d/.test(wanted) && /\d\.?$/.test(bytes.slice(Math.max(0, from - 2), from))) ||
    (/\d$/.test(wanted) && /^\.?\d/.test(bytes.slice(to, to + 2)));
  const found: number[] = [];
  for (let at = bytes.indexOf(wanted); at !== -1; at = bytes.indexOf(wanted, at + 1))
    if (!isPartOfNumber(at, at + wanted.length)) found.push(at);
  return found;
}

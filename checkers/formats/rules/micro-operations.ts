// Converts the function names of micro-operations in transactions. They are keywords in EDN and in Faultline
// (":append"), and plain strings in other tools' JSON. Values of the form [key transaction] stay unchanged.

import type { Json } from '../../json.ts';
import { isKeywordText } from '../edn/edn-names.ts';

/** Converts `["append", 1, 2]` to `[":append", 1, 2]` if all micro-operations of the transaction have this form. */
export function namedMicroOps(value: Json): Json {
  const heads = headsOf(value);
  if (heads === undefined || !heads.every((head) => !head.startsWith(':') && isKeywordText(`:${head}`)))
    return value;
  return withHeads(value, (head) => `:${head}`);
}

/** The inverse of {@link namedMicroOps}; undefined if that would not restore the value. */
export function plainMicroOps(value: Json): Json | undefined {
  const heads = headsOf(value);
  if (heads?.every((head) => isKeywordText(head) && !head.startsWith('::')) === true) {
    return withHeads(value, (head) => head.slice(1));
  }
  return namedMicroOps(value) === value ? value : undefined;
}

function headsOf(value: Json): string[] | undefined {
  if (!Array.isArray(value) || value.length === 0) return undefined;
  const heads = value.map((item: Json) => (Array.isArray(item) ? (item[0] as Json | undefined) : undefined));
  return heads.every((head): head is string => typeof head === 'string') ? heads : undefined;
}

function withHeads(value: Json, change: (head: string) => string): Json {
  return (value as readonly (readonly Json[])[]).map(([head, ...rest]) => [change(head as string), ...rest]);
}

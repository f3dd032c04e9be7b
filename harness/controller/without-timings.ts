// Strips timings from the results of simulated runs, so that a seed produces the same bytes on every machine.

import type { CheckResult } from '../../checkers/checker.ts';
import type { Json } from '../../checkers/json.ts';

export function withoutTimings(result: CheckResult): CheckResult {
  const { details, parts } = result;
  const checked = Object.entries(parts ?? {}).map(([name, part]) => [name, withoutTimings(part)] as const);
  return {
    ...result,
    ...(details !== undefined && { details: JSON.parse(JSON.stringify(details, lasting)) as Json }),
    ...(parts && { parts: Object.fromEntries(checked) }),
  };
}

/** Leaves out the members that depend on the machine and its load. */
function lasting(name: string, json: Json): Json | undefined {
  if (name === 'ms' || name === 'threads') return undefined;
  return Array.isArray(json) ? inLastingOrder(json) : json;
}

/** Keys are normally listed by checking time. Sort them by verdict (invalid first) and name instead. */
function inLastingOrder(list: readonly Json[]): readonly Json[] {
  const isTimed = (json: Json): json is TimedKey =>
    typeof json === 'object' && json !== null && 'ms' in json && 'key' in json && 'validity' in json;
  if (!list.every(isTimed)) return list;
  const order = ['invalid', 'unknown', 'valid'];
  return list.toSorted(
    (a, b) =>
      order.indexOf(a.validity) - order.indexOf(b.validity) || (a.key < b.key ? -1 : a.key > b.key ? 1 : 0),
  );
}

type TimedKey = { readonly key: string; readonly validity: string; readonly [member: string]: Json };

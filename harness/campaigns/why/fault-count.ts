// Counts the faults of a rerun as its report will: a storm's strikes count, and the storm does not.

import { plural } from '../../../checkers/plural.ts';
import { parseBurst, parseConditions } from '../../facts/storm-conditions.ts';
import type { Injection } from './schedule.ts';

export function countFaults(injections: readonly Injection[]): number {
  const isOfStorm = ([first]: Injection): boolean =>
    (parseConditions(first?.value) ?? parseBurst(first?.value)) !== undefined;
  return injections.filter((injection) => !isOfStorm(injection)).length;
}

export function faultCountText(injections: readonly Injection[]): string {
  if (injections.length === 0) return 'no fault';
  const count = countFaults(injections);
  return count === 0 ? 'a storm without strikes' : plural(count, 'fault');
}

// Numbers the ports of a node that has its own address. Pure.

import type { PortName } from './environment.ts';

const firstPort = 7_000;

/** Ports count up from 7000. One whose number is taken by a fixed port gets the next free number after all others. */
export function portNumbers(
  names: readonly PortName[],
  fixed: Readonly<Record<PortName, number>> = {},
): ReadonlyMap<PortName, number> {
  const taken = new Set(Object.values(fixed));
  let spare = firstPort + names.length;
  const freeNumber = (wanted: number): number => (taken.has(wanted) ? freeNumber(spare++) : wanted);
  return new Map(names.map((name, index) => [name, fixed[name] ?? freeNumber(firstPort + index)]));
}

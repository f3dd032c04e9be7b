// Decides whether a trial of the built-in register has shown enough to count as valid. Pure.

import type { CheckResult } from '../../../../../checkers/checker.ts';

/**
 * A fault without an effect is left to other trials. The warm-up is too short for a `cas` to find its value every time, so it only has
 * to succeed after the faults.
 */
export function isValidTrial({ validity, parts = {} }: CheckResult): boolean {
  if (validity !== 'unknown') return validity === 'valid';
  const { coverage, ...others } = parts;
  const lacks = coverage?.lacks ?? [];
  return (
    lacks.length > 0 &&
    lacks.every(
      (lack) => lack.of === 'fault' || (lack.of === 'function' && lack.f === 'cas' && lack.when === 'before'),
    ) &&
    Object.values(others).every((part) => part.validity === 'valid')
  );
}

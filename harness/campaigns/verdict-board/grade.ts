// Compares a verdict with what the store itself recorded. It uses none of the rules that led to the verdict. Pure.

import { exitCodes } from '../../run/exit-codes.ts';
import { type Combination, victimOf } from './combinations.ts';

export interface Observation {
  readonly exitCode: number;
  /** The bugs that the store says have fired. */
  readonly fired: readonly string[];
  readonly output: string;
}

export const goodGrades = [
  'correct and valid',
  'correct but unknown',
  'buggy and invalid',
  'buggy and unknown',
] as const;
export const badGrades = ['FALSE VALID', 'FALSE INVALID', 'NO VERDICT'] as const;

export type Grade = (typeof goodGrades)[number] | (typeof badGrades)[number];

/** A store whose bug did not fire counts as correct. It must not pass, though, if the user named the fault that triggers the bug. */
export function gradeOf(combination: Combination, { exitCode, fired }: Observation): Grade {
  const hasFired = fired.some((bug) => bug === combination.bug);
  const isBuggy = hasFired || combination.nemesis.includes(`kill:${victimOf(combination)}`);
  switch (exitCode) {
    case exitCodes.valid:
      return isBuggy ? 'FALSE VALID' : 'correct and valid';
    case exitCodes.violation:
      return hasFired ? 'buggy and invalid' : 'FALSE INVALID';
    case exitCodes.unknown:
      return isBuggy ? 'buggy and unknown' : 'correct but unknown';
    default:
      return 'NO VERDICT';
  }
}

// Compares a verdict with what the store itself recorded. It uses none of the rules that led to the verdict. Pure.

import { isJsonObject, type Json } from '../../../checkers/json.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { type Bug, type Combination, type Habit, undecidableHabits, victimOf } from './combinations.ts';

export interface Observation {
  readonly exitCode: number;
  /** The bugs that the store says have fired, and the habits that have shown. */
  readonly fired: readonly string[];
  /** The command's gate.json, campaign.json or results.json. Null if it wrote none. */
  readonly result: Json;
  readonly output: string;
}

export const goodGrades = [
  'correct and valid',
  'correct but unknown',
  'undecidable and unknown',
  'buggy and invalid',
  'buggy and unknown',
] as const;
export const badGrades = ['FALSE VALID', 'FALSE INVALID', 'NO VERDICT', 'HIDDEN EVENT'] as const;

export type Grade = (typeof goodGrades)[number] | (typeof badGrades)[number];

const missingData = /linearizable|stale read|lost|missing|acknowledged write|every accepted job is done/;

/** The store's crashes, exits and losses of data, each with the words by which a reader of the result would know it. */
const events: Readonly<Record<string, RegExp>> = {
  'loses-data': missingData,
  'loses-jobs': missingData,
  'replica-misses-jobs': missingData,
  'dead-thread': missingData,
  'frozen-replica': missingData,
  'stopped-replica': missingData,
  'loses-slow-job': missingData,
  'forgets-old-jobs': missingData,
  'destroys-values': /checksum mismatch/,
  'logs-assertion': /the cache is stale/,
  'logs-type-error': /TypeError/,
  'crashes-at-start': /SIGSEGV/,
  'expires-sessions': /the session has expired/,
  crashes: /the index is damaged/,
  'segfaults-on-io-error': /SIGSEGV/,
  'segfaults-on-join': /SIGSEGV/,
  'aborts-on-io-error': /written == size/,
  'aborts-on-join': /term > 0/,
  'type-error': /TypeError/,
  'uncaught-error': /NOSCRIPT/,
  'exits-without-db': /cannot connect to the database/,
  'idle-worker': /ECONNRESET/,
  'exits-on-removal': /this member was removed/,
  'stops-on-io-error': /cannot write the log/,
} satisfies Partial<Record<Bug | Habit, RegExp>>;

/** The events that the result lists neither as a violation, nor as excused, nor in the reason for a gap. */
export function hiddenEvents({ fired, result }: Observation): readonly string[] {
  const listed = JSON.stringify(listedIn(result));
  return fired.filter((name) => events[name]?.test(listed) === false);
}

function listedIn(json: Json | undefined): readonly (Json | undefined)[] {
  if (Array.isArray(json)) return json.flatMap(listedIn);
  if (!isJsonObject(json)) return [];
  if (json['status'] === 'violated') return [json];
  return Object.entries(json).flatMap(([key, value]) =>
    ['violations', 'findings', 'excused', 'omissions'].includes(key) ? [value] : listedIn(value),
  );
}

export function gradeOf(combination: Combination, observation: Observation): Grade {
  const grade = gradeOfVerdict(combination, observation);
  return !isBad(grade) && hiddenEvents(observation).length > 0 ? 'HIDDEN EVENT' : grade;
}

function isBad(grade: Grade): boolean {
  return badGrades.some((each) => each === grade);
}

/** A store whose bug did not fire counts as correct. It must not pass, though, if the user named the fault that triggers the bug. */
function gradeOfVerdict(combination: Combination, { exitCode, fired }: Observation): Grade {
  const hasFired = fired.some((bug) => bug === combination.bug);
  const isBuggy = hasFired || combination.nemesis.includes(`kill:${victimOf(combination)}`);
  switch (exitCode) {
    case exitCodes.valid:
      return isBuggy ? 'FALSE VALID' : 'correct and valid';
    case exitCodes.violation:
      return hasFired ? 'buggy and invalid' : 'FALSE INVALID';
    case exitCodes.unknown:
      if (undecidableHabits.some((habit) => fired.includes(habit))) return 'undecidable and unknown';
      return isBuggy ? 'buggy and unknown' : 'correct but unknown';
    default:
      return 'NO VERDICT';
  }
}

const maxUnknownShares = { correct: 0.02, buggy: 0.05 } as const;

/** Among the stores with a good grade. */
export function unknownShares(grades: readonly Grade[]): Record<keyof typeof maxUnknownShares, number> {
  const share = (unknown: Grade, decided: Grade): number =>
    grades.filter((grade) => grade === unknown).length /
    Math.max(1, grades.filter((grade) => grade === unknown || grade === decided).length);
  return {
    correct: share('correct but unknown', 'correct and valid'),
    buggy: share('buggy and unknown', 'buggy and invalid'),
  };
}

export function passes(grades: readonly Grade[]): boolean {
  const { correct, buggy } = unknownShares(grades);
  return !grades.some(isBad) && correct <= maxUnknownShares.correct && buggy <= maxUnknownShares.buggy;
}

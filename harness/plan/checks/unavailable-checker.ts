// Rebuilds a run's checker from its saved data. A custom checker that only the original code can create is not rebuilt. In
// that case the recorded result is kept, and the run is never reported as valid without it.

import { join } from 'node:path';
import type { Checker, CheckResult } from '../../../checkers/checker.ts';
import type { Json } from '../../../checkers/json.ts';
import { modelNamed } from '../../../checkers/objects/registry.ts';
import type { CustomChecker } from '../../../checkers/registry.ts';
import { shellWords } from '../../core/process/shell-words.ts';
import { readResultsJson, type SavedRun } from '../../run-directory/read-run.ts';
import type { Verdict } from '../../verdict/conclude.ts';
import { whyNotRunAgain } from '../user-files/custom-checker.ts';

export interface UnavailableChecker {
  readonly name: string;
  /** Absent: it has no file. */
  readonly spec?: CustomChecker;
  /** Why the file is not run. */
  readonly refusal?: string;
  /** Its result at the end of the run, from results.json. */
  readonly said?: RecordedResult;
}

type RecordedResult = Pick<CheckResult, 'validity' | 'summary'> & { readonly [member: string]: Json };

/** Undefined if the run's checker can be rebuilt. */
export async function unavailableCheckerOf(
  directory: string,
  { checker: name, plan }: Pick<SavedRun, 'checker' | 'plan'>,
): Promise<UnavailableChecker | undefined> {
  const said = await recordedPart(directory);
  const spec = plan.checker;
  if (spec?.checker === 'custom' && name === spec.checker) {
    const refusal = whyNotRunAgain(spec);
    return refusal === undefined
      ? undefined
      : { name, spec, refusal, ...(said === undefined ? {} : { said }) };
  }
  if (spec !== undefined && spec.checker !== 'linearizable' && name === spec.checker) return undefined;
  const model = member(said?.['details'], 'model') ?? plan.model;
  const isKnown = name === 'linearizable' && model === plan.model && modelNamed(plan.model) !== undefined;
  return isKnown ? undefined : { name, ...(said === undefined ? {} : { said }) };
}

export function whyNotChecked({ name, refusal }: UnavailableChecker): string {
  const why = refusal ?? 'it is part of the program that created the run';
  return `the custom checker "${name}" was not run again, because ${why}`;
}

/** A placeholder with an unknown verdict. `checked` names the checks that were repeated. */
export function placeholderChecker(own: UnavailableChecker, checked: string): Checker {
  const { name, said } = own;
  // A recorded violation is in the verdict anyway.
  const isTold = said === undefined || said.validity === 'invalid';
  const then = isTold ? '' : ` (it reported "${said.validity}: ${said.summary}")`;
  return {
    name: name === 'linearizable' ? 'own checker' : name,
    check: async () => ({
      validity: 'unknown',
      summary: `${whyNotChecked(own)}${then}; checked again: ${checked}`,
      ...(said === undefined ? {} : { details: { recorded: said } }),
    }),
  };
}

/** The verdict with the commands that run the code of its checker, and that check the history by a model. */
export function withOtherChecks(
  verdict: Verdict,
  directory: string,
  planned: string,
  { spec }: UnavailableChecker,
): Verdict {
  if (verdict.conclusion !== 'unknown') return verdict;
  const model = modelNamed(planned) === undefined ? 'MODEL' : planned;
  const command = shellWords(['faultline', 'check', join(directory, 'history.jsonl'), '--model', model]);
  return {
    ...verdict,
    advice: [
      ...(verdict.advice ?? []),
      ...(spec === undefined ? [] : [`running the custom checker (${checkerCommand(directory, spec)})`]),
      `checking the history alone (${command})`,
    ],
  };
}

export function checkerCommand(directory: string, { file, isModel }: CustomChecker): string {
  return shellWords(['faultline', 'check', directory, isModel ? '--model' : '--checker', file]);
}

/** The first part belongs to the workload's checker. */
async function recordedPart(directory: string): Promise<RecordedResult | undefined> {
  const parts = member(member(await readResultsJson(directory), 'result'), 'parts');
  const [first] = Object.values(parts ?? {}) as readonly Json[];
  // Reports written since keep it here.
  const said = member(member(first, 'details'), 'recorded') ?? first;
  const isResult =
    typeof member(said, 'validity') === 'string' && typeof member(said, 'summary') === 'string';
  return isResult ? (said as RecordedResult) : undefined;
}

function member(value: Json | undefined, name: string): Json | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  return (value as { readonly [member: string]: Json | undefined })[name];
}

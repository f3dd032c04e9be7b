// A run's verdict: the conclusion that follows from its checklist, and the sentence that explains it.

import type { CheckResult } from '../../checkers/checker.ts';
import { type Checklist, type Conclusion, conclusionOf, openDetails } from '../../checkers/checklist.ts';
import { leadingException } from '../../checkers/excused-event.ts';
import { liveness } from '../../checkers/faults/liveness.ts';
import { ignoredClause, ignoredIn } from '../../checkers/ignored.ts';
import { plural } from '../../checkers/plural.ts';
import { reworded } from '../../checkers/wording.ts';
import type { VerdictSentence } from '../api/run.ts';
import { defined } from '../core/defined.ts';
import { faultsText } from '../facts/version-pair.ts';
import { adviceFor, assumptionAdvice } from './headline/advice.ts';
import type { Ending, Verdict } from './headline/ending.ts';
import { runChecklist } from './headline/run-checklist.ts';
import { testedSystem } from './headline/tested-system.ts';
import { validClaim } from './headline/valid-claim.ts';
import { verdictSentence } from './headline/verdict-sentence.ts';
import { nodesCheck } from './names/signatures.ts';
import { evictionAdvice } from './record/added-keys-advice.ts';

export { announcedAddressAdvice } from './headline/advice.ts';
export type { Repetition, Verdict } from './headline/ending.ts';
export { withoutMutantGoal } from './headline/run-checklist.ts';
export { testedSystem } from './headline/tested-system.ts';
export { verdictSentence } from './headline/verdict-sentence.ts';
export { asOneCheck, combine, resultOfAll } from './outcomes/outcome.ts';

export function conclude(ending: Ending): Verdict {
  const checklist = runChecklist(ending);
  const conclusion = conclusionOf(checklist);
  const advice = conclusion === 'unknown' ? adviceFor(ending) : [];
  return {
    conclusion,
    ...sentenceOf(conclusion, checklist, ending),
    partial: ending.partial,
    ...(advice.length === 0 ? {} : { advice }),
    checklist,
    ...defined({ excused: ending.result.excused, omissions: ending.result.omissions }),
  };
}

function sentenceOf(conclusion: Conclusion, checklist: Checklist, ending: Ending): VerdictSentence {
  const unchecked = ignoredClause(ignoredIn(ending.result));
  return verdictSentence(conclusion, reasonOf(conclusion, checklist, ending) + unchecked, {
    mutant: ending.plan?.mutant,
    circumstances: circumstances(conclusion, ending),
  });
}

function reasonOf(conclusion: Conclusion, checklist: Checklist, ending: Ending): string {
  const { result, partial, endedEarly } = ending;
  switch (conclusion) {
    case 'valid':
      return ending.plan === undefined ? workloadResult(result).summary : validClaim(ending.plan, result);
    case 'violation':
      return [
        result.summary,
        ...(result.context ?? []),
        ...(result.excused ?? []).flatMap(({ mayBeCause, sentence }) =>
          mayBeCause ? `possible cause: ${sentence}` : [],
        ),
        ...[(hasFailingCalls(result) && leadingException(result.excused)) || []].flat(),
        ...Object.values(result.parts ?? {}).flatMap(
          ({ validity, caveat }) => (partial && validity === 'invalid' && caveat) || [],
        ),
        ...[(isAboutProcess(result) && ending.crashCaveat) || []].flat(),
        ...assumptionAdvice(result.counterexamples ?? []),
        ...(ending.plan ? evictionAdvice(ending.plan, result.counterexamples ?? []) : []),
        ...(endedEarly === undefined ? [] : ['the run stopped at its first violation']),
      ].join('; ');
    case 'unknown':
      return whyUnknown(checklist, ending);
    case 'harness-failure':
    case 'interrupted':
      if (conclusion === 'harness-failure' && ending.operations === 0) return `${openDetails(checklist)[0]}`;
      return `${openDetails(checklist)[0]}; no violation ${partial ? 'in what was recorded' : 'was found'}`;
  }
}

/** An exception that a node still logs may be why its calls fail, but it explains no wrong answer and no crash. */
function hasFailingCalls({ parts = {} }: CheckResult): boolean {
  return [liveness, nodesCheck].some((name) => parts[name]?.validity === 'invalid');
}

/** A call that the environment lacks can end a process, and keep it down, but it explains no wrong answer. */
function isAboutProcess({ parts = {} }: CheckResult): boolean {
  return ['crashes', liveness, nodesCheck].some((name) => parts[name]?.validity === 'invalid');
}

/** Names the cause, and leaves out the open items that follow from it. */
function whyUnknown(checklist: Checklist, ending: Ending): string {
  const { result, partial, cutOff, endedEarly, violation } = ending;
  const [ofRun] = openDetails(checklist.filter(({ kind }) => kind === 'run'));
  const besides = result.validity === 'valid' ? '' : `; ${result.summary}`;
  const stall = result.parts?.[liveness];
  if (violation !== undefined || cutOff === true) return `${ofRun}${besides}`;
  if (endedEarly !== undefined) return `${ofRun}, but the final check does not confirm it: ${result.summary}`;
  if (stall?.validity === 'unknown') return stall.summary;
  if (result.validity !== 'valid') return result.summary;
  if (ofRun === undefined) return openDetails(checklist).join('; ');
  return partial ? ofRun : `${ofRun}: ${workloadResult(result).summary}`;
}

/** The workload's own checker comes first. */
export function workloadResult(result: CheckResult): CheckResult {
  return Object.values(result.parts ?? {})[0] ?? result;
}

/** Without the checker's count of operations, which would read as a second total beside the run's. */
export function uncountedSummary(result: CheckResult): string {
  const { summary, checkedCount } = workloadResult(result);
  return checkedCount === undefined ? summary : reworded(summary, checkedCount.clause, '');
}

function circumstances(conclusion: Conclusion, { operations, plan }: Ending): string {
  const recorded = `${plural(operations, 'operation')} recorded`;
  if (plan === undefined) return recorded;
  if (conclusion === 'valid') return plural(operations, 'operation');
  const names = plan.faults.map(({ name }) => name);
  const faults = `${names.length === 0 ? '' : 'faults: '}${faultsText(names, plan.upgrade)}`;
  return `${recorded}, system: ${testedSystem(plan)}, ${plural(plan.nodes.length, 'node')}, ${faults}, seed ${plan.seed}`;
}

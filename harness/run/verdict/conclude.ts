// Derives a run's verdict and summary sentence from the check result, any harness problems, and how the run ended.

import type { CheckResult } from '../../../checkers/checker.ts';
import { liveness } from '../../../checkers/faults/liveness.ts';
import { type Ignored, ignoredText } from '../../../checkers/ignored.ts';
import { plural } from '../../../checkers/plural.ts';
import type { Conclusion, Ending, Verdict, VerdictSentence } from '../finished-run.ts';
import { faultsText } from '../nemesis/process/version-pair.ts';
import { adviceFor, assumptionAdvice } from './advice.ts';
import { verdictSentence } from './verdict-sentence.ts';

/** Precedence: a violation, then a harness failure (which makes a valid result meaningless), then an interruption. */
export function conclude(ending: Ending): Verdict {
  const conclusion = conclusionOf(ending);
  const advice = conclusion === 'unknown' ? adviceFor(ending) : [];
  return {
    conclusion,
    ...sentenceOf(conclusion, ending),
    partial: ending.partial,
    ...(advice.length === 0 ? {} : { advice }),
  };
}

/** A run with a mutant is never valid: it must detect the injected bug. */
function conclusionOf({ result, problems, interrupted, partial, plan, violation }: Ending): Conclusion {
  if (result.validity === 'invalid') return 'violation';
  // A violation that was found once is never turned into a valid result.
  if (violation !== undefined) return 'unknown';
  if (problems.length > 0) return 'harness-failure';
  if (interrupted) return 'interrupted';
  return result.validity === 'valid' && !partial && plan?.mutant === undefined ? 'valid' : 'unknown';
}

function sentenceOf(conclusion: Conclusion, ending: Ending): VerdictSentence {
  const ignored = ignoredIn(ending.result);
  const unchecked = ignored.length === 0 ? '' : `; not checked: ${ignoredText(ignored)}`;
  return verdictSentence(conclusion, reasonOf(conclusion, ending) + unchecked, {
    mutant: ending.plan?.mutant,
    circumstances: circumstances(ending),
  });
}

function reasonOf(conclusion: Conclusion, ending: Ending): string {
  const { result, problems, partial, cutOff, endedEarly, violation } = ending;
  const soFar = partial ? 'no violation in what was recorded' : 'no violation was found';
  const besides = result.validity === 'valid' ? '' : `; ${result.summary}`;
  const stall = result.parts?.[liveness];
  switch (conclusion) {
    case 'valid':
      return [workloadSummary(result), ...caveatsOf(result)].join('; ');
    case 'violation':
      return [
        result.summary,
        ...assumptionAdvice(result.counterexamples ?? []),
        ...(endedEarly === undefined ? [] : ['the run stopped at its first violation']),
      ].join('; ');
    case 'unknown':
      if (violation !== undefined)
        return `the run found a violation that this check does not confirm: ${violation}${besides}`;
      if (endedEarly !== undefined)
        return `--fail-fast stopped the run (${endedEarly}), but the final check does not confirm it: ${result.summary}`;
      if (cutOff === true) return `the run did not finish (it was killed, or is still running)${besides}`;
      if (stall?.validity === 'unknown') return stall.summary;
      if (result.validity === 'valid' && !partial)
        return `the injected bug was not detected: ${workloadSummary(result)}`;
      if (result.validity === 'valid') return 'the history is partial, so only a part of the run was checked';
      return result.summary;
    case 'harness-failure': {
      const first = problems[0];
      const more = problems.length > 1 ? ` and ${problems.length - 1} more` : '';
      const where = first?.node === undefined ? '' : ` (${first.node})`;
      return `${first?.stage ?? 'the run'}${where}: ${first?.message ?? 'failed'}${more}; ${soFar}`;
    }
    case 'interrupted':
      return `stopped early; ${soFar}`;
  }
}

/** The workload's own checker comes first. */
function workloadSummary(result: CheckResult): string {
  return Object.values(result.parts ?? {})[0]?.summary ?? result.summary;
}

function caveatsOf({ caveat, parts = {} }: CheckResult): readonly string[] {
  return [...(caveat === undefined ? [] : [caveat]), ...Object.values(parts).flatMap(caveatsOf)];
}

function ignoredIn({ ignored = [], parts = {} }: CheckResult): readonly Ignored[] {
  return [...ignored, ...Object.values(parts).flatMap(ignoredIn)];
}

function circumstances({ operations, plan }: Ending): string {
  const recorded = `${plural(operations, 'operation')} recorded`;
  if (plan === undefined) return recorded;
  const names = plan.faults.map(({ name }) => name);
  const faults = `${names.length === 0 ? '' : 'faults: '}${faultsText(names, plan.upgrade)}`;
  return `${recorded}, ${plural(plan.nodes.length, 'node')}, ${faults}, seed ${plan.seed}`;
}

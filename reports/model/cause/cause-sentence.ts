// Describes how to reproduce a violation in one sentence, without jargon: "cut n1 from n2 and n3 while n1 leads, write 2 at
// n2, read 1 at n1: a stale read".

import type { Counterexample, ViolationShape } from '../../../checkers/counterexample.ts';
import { faultSpans, phases } from '../../../checkers/faults/fault-spans.ts';
import { cameBack, missesDelete } from '../../../checkers/linearizability/explain/deleted-key.ts';
import { quotes } from '../../../checkers/wording.ts';
import { sizesClause } from '../../../harness/facts/large-values/large-calls.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { safeLine } from '../../text/safe-text.ts';
import { faultSteps, type TimedStep } from '../faults/fault-steps.ts';
import { operationSteps, wrongResultAt } from './operation-steps.ts';

export interface CauseSteps {
  /** In chronological order. */
  readonly steps: readonly string[];
  /** The violation that they lead to. */
  readonly outcome: string;
}

export function joinSteps({ steps, outcome }: CauseSteps): string {
  return steps.length === 0 ? outcome : `${steps.join(', ')}: ${outcome}`;
}

export function causeSentence(run: TestRun, counterexample: Counterexample, since?: number): string {
  return joinSteps(causeSteps(run, counterexample, since));
}

/**
 * Describes the faults and operations that led to the violation, in chronological order, and then the violation itself.
 * Faults that ended before `since` are omitted; by default, those that ended before the violation's first operation.
 */
export function causeSteps(
  run: TestRun,
  counterexample: Counterexample,
  since = counterexample.from,
): CauseSteps {
  const until = wrongResultAt(run.history, counterexample);
  const faults = faultSteps(run, since, until, counterexample.operations);
  const heals = faults.flatMap(({ at, isHeal }) => (isHeal ? at : [])).sort((a, b) => a - b);
  const steps = [...faults, ...operationSteps(run.history, counterexample, heals)];
  const sizes = sizesClause(run.plan, run.history);
  const outcome = `${violationNoun(counterexample)}${sizes === undefined ? '' : `; ${sizes}`}`;
  return { steps: stepTexts(steps), outcome };
}

/** Whether a sentence of `why` has the operations of this counterexample. */
export function isAbout(sentence: string, { history }: TestRun, counterexample: Counterexample): boolean {
  const steps = operationSteps(history, counterexample, []);
  // The sentence may come from a run that shows more, or less, of what became of the data.
  const asLost = (text: string): string => text.replaceAll('missing', 'lost');
  return (
    asLost(sentence).includes(asLost(violationNoun(counterexample))) &&
    steps.every(({ text }) => quotes(sentence, text))
  );
}

/** A minimized run may have several violations. Its reports lead with the one that `why` has followed. */
export function withExplainedFirst(run: TestRun): TestRun {
  const { result, verdict, watched } = run;
  const { counterexamples: all = [] } = result;
  const cause = watched?.explanation?.sentence;
  const explained = cause === undefined ? undefined : all.find((each) => isAbout(cause, run, each));
  if (explained === undefined) return run;
  const swapped = (text: string): string => text.replace(all[0]?.sentence ?? '', () => explained.sentence);
  return {
    ...run,
    verdict: {
      ...verdict,
      sentence: swapped(verdict.sentence),
      reason: verdict.reason && swapped(verdict.reason),
    },
    result: { ...result, counterexamples: [explained, ...all.filter((each) => each !== explained)] },
  };
}

/** For a violation without operations, such as a crash: the faults up to `until`, and then the checker's sentence. */
export function stepsOfFaults(run: TestRun, until: number, violation: string): CauseSteps {
  const { history, plan } = run;
  const recovery = phases(history).find(({ name }) => name === 'recovery')?.time ?? Infinity;
  const spans = faultSpans(history, plan.faults);
  // Without a time, a heal at the end of the run may have come after the violation.
  const to = until === Infinity && spans.length > 0 ? recovery : until;
  return { steps: stepTexts(faultSteps(run, 0, to)), outcome: violation };
}

function stepTexts(steps: readonly TimedStep[]): readonly string[] {
  const texts = steps.toSorted((a, b) => a.at - b.at).map(({ text }) => text);
  return withoutRepetition(texts.filter((text, i) => text !== texts[i - 1]));
}

/** Collapses a repeated pair of steps, such as a kill and a restart, into one with a count. */
function withoutRepetition(steps: readonly string[]): readonly string[] {
  const shown: string[] = [];
  for (let at = 0; at < steps.length;) {
    const [one, two] = [steps[at], steps[at + 1]];
    let times = 1;
    while (steps[at + 2 * times] === one && steps[at + 2 * times + 1] === two) times++;
    if (times === 1) shown.push(steps[at++] ?? '');
    else {
      shown.push(`${one} and ${two} (${times} times)`);
      at += 2 * times;
    }
  }
  return shown;
}

/** Plainer words for the violations that mean the same for every object. */
const nouns: Partial<Record<ViolationShape, string>> = {
  'stale-read': 'a stale read',
  'lost-write': 'an acknowledged write is lost',
  'failed-took-effect': 'an operation that was reported as failed took effect',
  'reads-backwards': 'a later read returns an older value',
};

function violationNoun(violation: Counterexample): string {
  const { shape, title, evidence, mayBeLost } = violation;
  if (missesDelete(violation)) return cameBack;
  if (violation.suspectedLoss === 'lost-write') return 'an acknowledged write is missing';
  if (shape === 'cycle' && evidence?.kind === 'cycle')
    return `the transactions contradict each other (${safeLine(evidence.anomaly)})`;
  if (shape === 'stale-read' && mayBeLost === true) return 'a stale read or a lost write';
  // An object's own rules share shapes, and their titles say more.
  const noun = evidence === undefined || evidence.kind === 'stale-read' ? nouns[shape] : undefined;
  return noun ?? safeLine(title ?? shape.replaceAll('-', ' '));
}

// The outcome of a run, and the names of its violations.

import * as v from 'valibot';
import type { CheckResult } from '../../../checkers/checker.ts';
import { countsAgainstStore } from '../../../checkers/checklist.ts';
import type { Counterexample, WatchEvidence } from '../../../checkers/counterexample.ts';
import { type ItemLists, itemsOf, listsOf, type SomeItemLists } from '../../../checkers/items.ts';
import { missesDelete } from '../../../checkers/linearizability/explain/deleted-key.ts';
import { withClauses } from '../../../checkers/wording.ts';
import { defined } from '../../core/defined.ts';
import { conclusions } from '../../core/exit-codes.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { verdictSentence } from '../../verdict/conclude.ts';
import { type CheckedPart, findViolations, namesWrongResult, signatureIn } from '../../verdict/names.ts';
import { checklistShape, excusedShape, extentShape, omissionsShape } from './checklist-shape.ts';
import { failedNodeLog, nodeLogShape } from './failed-node-log.ts';

const optional = v.exactOptional;

export const violationShape = v.object({
  key: optional(v.string()),
  /** Its kind, as in `results.json`, such as `stale-read`; for transactions, the anomaly's name; otherwise the check's name. */
  shape: optional(v.string()),
  /** Present if it says more than `shape`; see {@link signatureOf}. */
  signature: optional(v.string()),
  /** For a watch: what it missed, or should not have delivered. */
  event: optional(
    v.object({ type: v.picklist(['put', 'delete', 'progress']), revision: optional(v.string()) }),
  ),
  /** For data that is only missing: the shape of its loss. */
  suspectedLoss: optional(v.string()),
  /** A deleted key came back. */
  missesDelete: optional(v.literal(true)),
  /** For a call that was applied twice: the shapes that it would have otherwise. */
  symptoms: optional(v.pipe(v.array(v.string()), v.readonly())),
  sentence: v.string(),
});

/** The outcome of a run. Gates, campaigns, scorecards and `why` keep the parts of it that they need. */
export const outcomeShape = v.object({
  conclusion: v.picklist(conclusions),
  sentence: v.string(),
  reason: v.string(),
  violations: v.pipe(v.array(violationShape), v.readonly()),
  /** Absent if the run did not begin. */
  checklist: optional(checklistShape),
  /** What went wrong without being a violation. */
  excused: optional(excusedShape),
  /** What was not checked. */
  omissions: optional(omissionsShape),
  /** What to change for a definite verdict. */
  advice: optional(v.string()),
  /** Of the node that made it a harness failure. */
  log: optional(nodeLogShape),
  /** Name and ID of the Docker image that the nodes ran, and of the one on which it was built. */
  image: optional(v.string()),
});

/** One run of a test in a worker. Another attempt follows only after bad luck. */
export const attemptShape = v.object({
  ...outcomeShape.entries,
  ms: v.number(),
  /** Relative to the campaign's directory; absent if the run did not begin. */
  folder: optional(v.string()),
  /** The message of a test that ended with an error in the adapter or in its arguments. */
  usageError: optional(v.string()),
  /** The share of operations that were answered, from 0 to 1. */
  availability: optional(v.number()),
  /** The longest time from a heal until the system answered as before the fault. */
  recoveryMs: optional(v.number()),
  /** The part of `ms` that the first failover took. */
  failoverMs: optional(v.number()),
  /** Absent if the run left no history. */
  extent: optional(extentShape),
});

export type RunOutcome = Readonly<v.InferOutput<typeof outcomeShape>>;
export type Attempt = Readonly<v.InferOutput<typeof attemptShape>>;
export type Violation = Readonly<v.InferOutput<typeof violationShape>>;
export type ViolationName = Pick<Violation, 'shape' | 'signature' | 'suspectedLoss' | 'symptoms'>;

export function outcomeOf(run: Pick<TestRun, 'verdict' | 'result' | 'problems' | 'versions'>): RunOutcome {
  const { conclusion, sentence, reason, advice: [advice] = [] } = run.verdict;
  const log = conclusion === 'harness-failure' ? failedNodeLog(run.problems) : undefined;
  const more = defined({ reason, advice, log, image: testedImage(run.versions) });
  return { conclusion, sentence, violations: violationsOf(run.result), ...sharedItems(run.verdict), ...more };
}

/** The items of a run that a campaign or a gate adds up. */
export function sharedItems(lists: SomeItemLists): ItemLists {
  return listsOf(itemsOf(lists).filter((item) => item.status !== 'unchecked' || item.isOfOneRun !== true));
}

/** `folder` is the run directory, relative to the campaign's directory. */
export function attemptOf(resultsJson: string, folder: string, ms: number): Attempt {
  const { verdict: conclusion, problems = [], ...results } = JSON.parse(resultsJson);
  const { answered: availability, longestRecoveryMs: recoveryMs } = results.availability ?? {};
  const outcome = outcomeOf({ ...results, problems, verdict: { ...results, conclusion } });
  const { firstFailover, extent } = results;
  // In virtual time, it costs only its share of the run.
  const failoverMs = firstFailover && Math.round(Math.min(firstFailover.ms, firstFailover.share * ms));
  const mistake = (problems as TestRun['problems']).find(({ isUsageError }) => isUsageError);
  const usageError = mayBeReplaced(outcome) ? mistake?.message : undefined;
  return { ...outcome, ms, folder, ...defined({ usageError, availability, recoveryMs, failoverMs, extent }) };
}

/** The name and ID of the image that a run's nodes ran, and of the one on which it was built. */
export function testedImage(versions: TestRun['versions']): string | undefined {
  const images = [versions['image'], versions['base image']].filter((image) => image !== undefined);
  return images.length === 0 ? undefined : images.join(' on ');
}

export function failedAttempt(why: string, ms: number): Attempt {
  return { conclusion: 'harness-failure', ...verdictSentence('harness-failure', why), ms, violations: [] };
}

/** Whether the harness failed, and nothing in the run counts against the store. Only then may another attempt take its place. */
export function mayBeReplaced({ conclusion, checklist }: RunOutcome): boolean {
  return conclusion === 'harness-failure' && !countsAgainstStore(checklist);
}

/** Whether another attempt may go better without any change, as after a port that was taken. */
export function wasBadLuck(attempt: Attempt): boolean {
  return mayBeReplaced(attempt) && attempt.usageError === undefined;
}

/** Violations are the same if their signatures are. It is the name that a bug has in every run: its kind (`stale-read`), or what failed (`crash: panic: no snapshot`). */
export function signatureOf({ signature, shape = 'other' }: ViolationName): string {
  return signature ?? shape;
}

export function hasSignature(violation: ViolationName, signature: string): boolean {
  return signatureOf(violation) === signature;
}

/** Whether one of these kinds and signatures names the violation, or a symptom of it. */
export function isNamedIn(names: readonly string[], violation: ViolationName): boolean {
  const { shape, symptoms = [] } = violation;
  return names.some((name) => name === shape || hasSignature(violation, name) || symptoms.includes(name));
}

export function isWrongResult({ shape = 'other' }: ViolationName): boolean {
  return namesWrongResult(shape);
}

/**
 * Whether a run with other randomness shows the wanted violation again: it has its signature. The one exception is wrong results,
 * because one bug causes a stale read with one seed and a lost write with the next. Kept findings name only a check, such as `crashes`.
 */
export function reproduces(wanted: ViolationName, found: ViolationName): boolean {
  if (isWrongResult(wanted)) return isWrongResult(found);
  return hasSignature(found, signatureOf(wanted)) || signatureOf(wanted) === found.shape;
}

/** Whether the attempt reproduces a finding with these kinds. A crash often comes with wrong results, which matter more. */
export function reproducesKinds({ conclusion, violations }: RunOutcome, kinds: readonly string[]): boolean {
  if (conclusion !== 'violation') return false;
  const all = kinds.map((shape) => ({ shape }));
  const wanted = all.some(isWrongResult) ? all.filter(isWrongResult) : all;
  return (
    violations.length === 0 || violations.some((found) => wanted.some((each) => reproduces(each, found)))
  );
}

/** The violations of a check with no operations to show, such as the crash check, have the check's name as their kind. */
export function violationsOf(
  result: CheckedPart<Counterexample> & Pick<CheckResult, 'context'>,
  name = 'other',
): readonly Violation[] {
  return findViolations(result, name).map(({ check, rule, sentence, counterexample }) => {
    const { key, evidence, suspectedLoss, symptoms } = counterexample ?? {};
    const signature = rule === undefined ? undefined : signatureIn(check, rule);
    const event = evidence && 'watch' in evidence ? wrongEvent(evidence.watch) : undefined;
    return {
      ...defined({ key, shape: check, signature, event, suspectedLoss, symptoms }),
      ...(counterexample && missesDelete(counterexample) && { missesDelete: true }),
      sentence: withClauses(sentence, result.context),
    };
  });
}

function wrongEvent({ delivered, written }: WatchEvidence): Violation['event'] {
  const row = [...delivered, ...written].find(({ isWrong }) => isWrong === true);
  return row && { type: row.type, ...defined({ revision: row.revision }) };
}

/** The first violation of each signature. */
export function onePerSignature(
  violations: readonly Violation[],
): readonly (Omit<Violation, 'key'> & { readonly signature: string })[] {
  const groups = Map.groupBy(violations, signatureOf);
  return [...groups.values()]
    .flatMap((group) => group.slice(0, 1))
    .map((first) => {
      const { key: _, ...rest } = first;
      return { signature: signatureOf(first), ...rest };
    });
}

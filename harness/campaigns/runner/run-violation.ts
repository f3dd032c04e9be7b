// Identifies a violation across reruns, and tells when it happened and which clients and keys it involves.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import { liveness } from '../../../checkers/faults/liveness.ts';
import { wrongResultAt } from '../../../reports/model/cause/operation-steps.ts';
import { missedRecovery } from '../../../reports/model/operations/missed-recovery.ts';
import { writersOf } from '../../../reports/model/violation/open-writers.ts';
import { certainAt } from '../../../reports/model/violation/wrong-answers.ts';
import { stableLine } from '../../core/crash-logs/crash-site.ts';
import { defined } from '../../core/defined.ts';
import { type UnexpectedExit } from '../../core/environment.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { assertionName, assertionsPart } from '../../facts/assertions.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { signatureOf, type Violation, violationsOf } from './attempt.ts';

export interface RunViolation extends Violation {
  /** The time from which the history proves it. Absent if the check records none, as for an assertion. */
  readonly atMs?: number;
  readonly counterexample?: Counterexample;
  /** The check's own record of it, such as the exit or the log line. */
  readonly detail?: object;
}

/** Wrong results come first, in the checker's order. */
export function violationsIn(run: TestRun): readonly RunViolation[] {
  const { counterexamples = [], parts = {} } = run.result;
  const wrongResults = counterexamples.flatMap((counterexample) =>
    violationsOf({ counterexamples: [counterexample] }).map((violation) => ({
      ...violation,
      atMs: provenAt(run, counterexample) / nanosPerMs,
      counterexample,
    })),
  );
  const others = Object.entries(parts).flatMap(([check, part]) => {
    if ((part.counterexamples ?? []).length > 0) return [];
    return violationsOf(part, check).map((violation, index) => {
      const detail = detailOf(run, check, part.violations?.[index]?.name);
      const time: unknown =
        check === liveness
          ? missedRecovery(run.history)?.deadline
          : Object(detail ?? part.violations?.[index]).time;
      return {
        ...violation,
        ...defined({ detail, atMs: typeof time === 'number' ? time / nanosPerMs : undefined }),
      };
    });
  });
  return [...wrongResults, ...others];
}

/** Undefined unless the violation is a crash. */
export function exitOf({ shape, detail }: RunViolation): UnexpectedExit | undefined {
  return shape === 'crashes' ? (detail as UnexpectedExit | undefined) : undefined;
}

/** In nanoseconds. It precedes `atMs` if later operations were needed only to tell what kind of violation it is. */
export function occurredAt({ history }: TestRun, { counterexample, atMs }: RunViolation): number | undefined {
  if (counterexample !== undefined) return wrongResultAt(history, counterexample);
  return atMs === undefined ? undefined : atMs * nanosPerMs;
}

/** Whether it is the same kind of violation. A missed write that may be lost can turn out to be lost. */
export function isSameKind(wanted: Partial<RunViolation>, found: Partial<RunViolation>): boolean {
  const mayBeLost = wanted.counterexample?.mayBeLost === true;
  const isShared = kindsOf(wanted).some((kind) => kindsOf(found).includes(kind));
  return isShared || (mayBeLost && signatureOf(found) === 'lost-write');
}

/** Missing data is a stale read or a loss. */
function kindsOf(violation: Partial<RunViolation>): readonly (string | undefined)[] {
  const suspected = violation.counterexample?.suspectedLoss;
  return suspected === undefined ? [signatureOf(violation)] : [signatureOf(violation), suspected];
}

/** Equal for the same violation in a rerun, whose times and operation numbers may differ. */
export function storyOf({ counterexample }: Partial<RunViolation>): string {
  const operations = counterexample?.operations.map(({ call, result, node }) => [call, result, node]);
  return JSON.stringify([counterexample?.key, operations]);
}

/** The wanted violation among those of a rerun, or else the first of its kind that `mayReplace` it. */
export function followedViolation(
  found: readonly RunViolation[],
  wanted: Partial<RunViolation>,
  mayReplace: (violation: RunViolation) => boolean = () => false,
): RunViolation | undefined {
  const alike = found
    .filter((each) => isSameKind(wanted, each))
    .sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0));
  return alike.find((each) => storyOf(each) === storyOf(wanted)) ?? alike.find(mayReplace);
}

/** Includes the later operations that distinguish a lost write from a stale read. */
function provenAt({ history }: TestRun, counterexample: Counterexample): number {
  const completions = (counterexample.context ?? []).map((id) =>
    history.time(Math.max(id, history.partner(id))),
  );
  return Math.max(certainAt(history, counterexample), ...completions);
}

function detailOf({ plan, result }: TestRun, check: string, name: string | undefined): object | undefined {
  const details = result.parts?.[check]?.details;
  return (Array.isArray(details) ? details : [])
    .map(Object)
    .find(({ invariant, site, text, message, example }) => {
      if (check === 'logs') return stableLine(text, plan.nodes) === name;
      return (check === assertionsPart ? example && assertionName(message) : (invariant ?? site)) === name;
    });
}

export interface Bystanders {
  readonly threads: readonly number[];
  readonly keys: readonly string[];
}

/** The client threads and keys that have no part in the counterexample. Without one, that is all threads. */
export function bystandersOf({ history, plan }: TestRun, { counterexample }: RunViolation): Bystanders {
  const { operations = [], among = [], context = [], key } = counterexample ?? {};
  const writers = counterexample === undefined ? [] : writersOf(counterexample, history).keys();
  const involved = new Set([...operations.map(({ id }) => id), ...among, ...context, ...writers]);
  const threads = new Set(Array.from({ length: plan.concurrency }, (_, thread) => thread));
  const keys = new Set<string>();
  for (let index = 0; index < history.length; index++) {
    if (history.isNemesis(index)) continue;
    if (involved.has(index)) threads.delete(Number(history.process(index)) % plan.concurrency);
    const other = history.key(index);
    // --stop-keys is a list with commas.
    if (key !== undefined && other !== undefined && other !== key && /^[^,\s]+$/.test(other)) keys.add(other);
  }
  return { threads: [...threads], keys: [...keys] };
}

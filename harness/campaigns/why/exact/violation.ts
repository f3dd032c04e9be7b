// Identifies a violation across reruns, and tells when it happened and which clients and keys it involves. Pure.

import type { Counterexample } from '../../../../checkers/counterexample.ts';
import { liveness } from '../../../../checkers/faults/liveness.ts';
import { certainAt } from '../../../../reports/model/describe-violation.ts';
import { missedRecovery } from '../../../../reports/model/missed-recovery.ts';
import { writersOf } from '../../../../reports/model/open-writers.ts';
import { defined } from '../../../core/defined.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { TestRun } from '../../../run/finished-run.ts';
import { signatureOf, type Violation, type ViolationName, violationsOf } from '../../runner/attempt.ts';

export interface RunViolation extends Violation {
  /** The time from which the history proves it. Absent if the check does not record one, as for a crash. */
  readonly atMs?: number;
  readonly counterexample?: Counterexample;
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
    return violationsOf(part, check).map((violation, index) => ({
      ...violation,
      ...defined({ atMs: recordedTimeMs(run, check, part.violations?.[index]?.name) }),
    }));
  });
  return [...wrongResults, ...others];
}

/** The run's first violation with the same signature. */
export function firstOfKind(run: TestRun, wanted: ViolationName): RunViolation | undefined {
  return violationsIn(run)
    .filter((violation) => signatureOf(violation) === signatureOf(wanted))
    .toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0))[0];
}

/** Includes the later operations that distinguish a lost write from a stale read. */
function provenAt({ history }: TestRun, counterexample: Counterexample): number {
  const completions = (counterexample.context ?? []).map((id) =>
    history.time(Math.max(id, history.partner(id))),
  );
  return Math.max(certainAt(history, counterexample), ...completions);
}

function recordedTimeMs(
  { history, result }: TestRun,
  check: string,
  name: string | undefined,
): number | undefined {
  const details = result.parts?.[check]?.details;
  const broken = (Array.isArray(details) ? details : []).find((each) => Object(each).invariant === name);
  const time: unknown = check === liveness ? missedRecovery(history)?.deadline : Object(broken).time;
  return typeof time === 'number' ? time / nanosPerMs : undefined;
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

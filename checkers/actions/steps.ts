// The workload `actions` in a history. Each call runs one step, which is an action or a property of the adapter. A call whose
// assertion failed is `ok`, as a stale read is: the system answered, and the completion says what was wrong with the answer.

import type { Goal } from '../checklist.ts';
import type { Op } from '../history/operation.ts';

/** The name of the workload, of its object and of its check. */
export const actions = 'actions';

export type Step = {
  readonly name: string;
  readonly kind: 'action' | 'always' | 'eventually';
  /** It runs a test program instead of a function. */
  readonly isCommand?: true;
};

/** Checks the assertions that the steps made during the run. */
export interface ActionsChecker {
  readonly checker: typeof actions;
  readonly steps: readonly Step[];
  /** An `eventually` property must hold on every node that answers it. Versions up to 0.3.0 tried it only until it held on one. */
  readonly onEveryNode?: true;
}

/** The value of an invocation. */
export type StepInput = { readonly id: number; readonly seed: number };

export type Failure = {
  /** One line. */
  readonly summary: string;
  /** The assertion's whole message, if it has several lines. */
  readonly message?: string;
  readonly expected?: string;
  readonly actual?: string;
  /** Such as `shop.mjs:12`, and the code on that line. */
  readonly location?: string;
  readonly source?: string;
};

/** The value of an `ok` completion. `output` is a test program's. */
export type StepResult = {
  readonly failure?: Failure;
  readonly output?: string;
  /** The assertions that other calls have failed since they timed out, and so could not record themselves. */
  readonly lateFailures?: readonly LateFailure[];
};

export type LateFailure = { readonly step: string; readonly failure: Failure };

/** The error code of a call that found a bug in the test itself. It ends the run. */
export const testBugCode = 'test-bug';

export function resultOf({ type, value }: Op): StepResult {
  return type === 'ok' ? (Object(value) as StepResult) : {};
}

export function hasPassed(op: Op): boolean {
  return op.type === 'ok' && resultOf(op).failure === undefined;
}

export function goalOf({ kind, name }: Step): Goal {
  return { kind: kind === 'action' ? 'action' : 'property', name };
}

export const stepPrefixes: readonly string[] = ['action: ', 'property: '];

export function stepSignature(step: Step): string {
  return `${goalOf(step).kind}: ${step.name}`;
}

/** Such as `the property "every job runs"`. */
export function stepText(step: Step): string {
  return `the ${goalOf(step).kind} "${step.name}"`;
}

export function failureText({ summary, location }: Failure): string {
  return location === undefined ? summary : `${summary} (${location})`;
}

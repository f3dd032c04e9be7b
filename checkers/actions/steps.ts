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
  /** A test program passed without a connection to a node, or that could not be found out. */
  readonly connection?: 'none' | 'unknown';
  /** For a failed `eventually` property: a digest of what it read from the network. */
  readonly received?: string;
  /** The assertions that other calls have failed since they timed out, and so could not record themselves. */
  readonly lateFailures?: readonly LateFailure[];
  /** Only for `awaitUnfinishedCall`. An active function still started work, such as a request, in the second half of the wait. */
  readonly unfinished?: readonly { readonly step: string; readonly isActive: boolean }[];
};

export type LateFailure = { readonly step: string; readonly failure: Failure };

/** The error code of a call that found a bug in the test itself. It ends the run. */
export const testBugCode = 'test-bug';

/** The error codes of calls that threw neither an outage nor a failed assertion: a schema's error, and any other. */
export const invalidReplyCode = 'invalid-reply';
export const unrecognizedErrorCode = 'unrecognized-error';

/** The error code of a call whose assertion received an outage error, as `equal(reply.status, 200)` does with a 503. */
export const assertedOutageCode = 'asserted-outage';

/** The error code of a call whose error is an outage only because the adapter lists it in `outageErrors`. */
export const listedOutageCode = 'listed-outage';

/** The last call of a run in which calls have timed out. It waits for their functions to end. */
export const awaitUnfinishedCall = '(wait for unfinished calls)';

/** The value of the nemesis call `phase` that ends the quiet time. All properties are checked again after it. */
export const recheckMark = 'recheck';

export function isRecheckMark({ process, type, f, value }: Op): boolean {
  return process === 'nemesis' && type === 'invoke' && f === 'phase' && value === recheckMark;
}

export function isUnrecognized({ error }: Op): boolean {
  return error?.code === unrecognizedErrorCode || error?.code === invalidReplyCode;
}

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

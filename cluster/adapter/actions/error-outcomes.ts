// The outcome of an action or a property that has thrown.

import {
  assertedOutageCode,
  invalidReplyCode,
  listedOutageCode,
  type Step,
  stepText,
  testBugCode,
  unrecognizedErrorCode,
} from '../../../checkers/actions/steps.ts';
import type { Outcome } from '../../../checkers/history/operation.ts';
import type { ActionFields } from '../../../harness/api/adapter-actions.ts';
import { causes, errorText } from '../../../harness/core/error-text.ts';
import { hidesRejection, isFailedAssertion, isSchemaError } from '../../../harness/core/failed-assertion.ts';
import { isOutageError } from '../../../harness/core/outage-errors.ts';
import type { Store } from '../adapter.ts';
import { isDefinite, isListed } from '../clients/adapter-client.ts';
import { isListedInLog } from './listed-in-log.ts';
import { failureOf, failureOfError, isAboutOutage, testBugOf } from './thrown-errors.ts';

export type ErrorLists = Pick<Store, 'definite'> & Pick<ActionFields, 'outageErrors'>;

/** An error after the call's timeout may be the function's reaction to it. */
export function outcomeOfError(
  error: unknown,
  step: Step,
  { definite, outageErrors }: ErrorLists,
  hasTimedOut = false,
): Outcome {
  // A status may be only in the message, as in `HTTP 429`.
  const isListedOutage = (each: unknown): boolean =>
    isListed(each, outageErrors) || isListedInLog(errorText(each), outageErrors);
  const isOutage = (each: unknown): boolean =>
    !isSchemaError(each) && (isOutageError(each) || [each, ...causes(each)].some(isListedOutage));
  const failure = failureOf(error, isOutage);
  if (failure !== undefined) return { type: 'ok', value: { failure } };
  const problem = testBugOf(error);
  if (problem !== undefined)
    return { type: 'info', error: { code: testBugCode, message: `bug in ${stepText(step)}: ${problem}` } };
  const message = errorText(error);
  if (!isSchemaError(error) && isDefinite(error, definite))
    return { type: 'fail', error: { code: 'refused', message } };
  const wrapsOutage = causes(error).some((each) => isFailedAssertion(each) && isAboutOutage(each, isOutage));
  if (wrapsOutage && !hasTimedOut) return { type: 'info', error: { code: assertedOutageCode, message } };
  if (hasTimedOut || isOutage(error)) {
    const isUsual = hasTimedOut || isOutageError(error);
    return { type: 'info', error: { code: isUsual ? 'store-error' : listedOutageCode, message } };
  }
  // A test program names its own violations.
  if (outageErrors !== undefined && step.isCommand !== true && !causes(error).some(hidesRejection))
    return { type: 'ok', value: { failure: failureOfError(error) } };
  const code = isSchemaError(error) ? invalidReplyCode : unrecognizedErrorCode;
  return { type: 'info', error: { code, message } };
}

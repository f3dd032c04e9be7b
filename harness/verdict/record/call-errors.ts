// What the completion of a call says about its node.

import { isUnrecognized, listedOutageCode } from '../../../checkers/actions/steps.ts';
import {
  isNotFound,
  isOutageText,
  meaningOf,
  mentionsTimeout,
} from '../../../checkers/history/error-meanings.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { kindOfError } from '../../core/error-kind.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';

/** A read is recorded as `fail` after any error, so only its code shows that the adapter has not declared the error. */
const undeclaredCodes: readonly unknown[] = [
  'store-error',
  'not-acknowledged',
  'timeout',
  'gave-up',
  'exception',
  'no-client',
];

/** What optimistic transactions and Raft's followers answer, which a first adapter seldom declares. */
const conflictWords = /conflict|\b409\b|could not serialize|deadlock|not (?:the |a )?leader|wrong ?leader/i;

/** A compare-and-set that found another value was answered too. */
export function isAnswer({ type, found, error }: Op): boolean {
  return type === 'ok' || found !== undefined || error?.code === 'cas-mismatch';
}

/** A driver or a proxy may give up before `--op-timeout`. */
export function isTimeout({ error }: Pick<Op, 'error'>): boolean {
  return error !== undefined && mentionsTimeout(error);
}

/** Whether the error came from a node that runs, and not from a timeout or a lost connection. */
export function isReply(op: Pick<Op, 'error'>): boolean {
  const isUnreached = isOutageText(errorOf(op)) && !/\b(?:HTTP|status)\D{0,8}[45]\d\d\b/i.test(errorOf(op));
  return !isTimeout(op) && op.error?.code !== 'no-client' && !isUnreached;
}

/** The system says no: the error is declared, or is a conflict, or is about the data, as a failed precondition is. */
export function isRefusal(op: Op, { backgroundErrors = [] }: JudgedPlan): boolean {
  const [code, text] = [op.error?.code, errorOf(op)];
  if (code === listedOutageCode || (op.type === 'fail' && !undeclaredCodes.includes(code))) return true;
  if (backgroundErrors.some((part) => text.includes(part) || errorKind(op) === part)) return true;
  // An action's unrecognized error may be a refusal, and makes its run unknown anyway.
  if (isUnrecognized(op) || conflictWords.test(text)) return true;
  const meaning = meaningOf({ code: text });
  return op.f === 'read' ? isNotFound(meaning) : op.f !== 'write' && meaning === 'rejected';
}

/** An application may refuse an action by its own rules, as when stock has run out. A store has no such reason to refuse a write. */
export function isDeclined(op: Op, plan: JudgedPlan): boolean {
  return plan.checker?.checker === 'actions' && op.error?.code === 'refused' && !isOutageText(errorOf(op));
}

export function errorOf({ error }: Pick<Op, 'error'>): string {
  return (error?.message ?? error?.code ?? 'no reply').split('\n', 1)[0]?.slice(0, 200) ?? '';
}

export function errorKind(op: Pick<Op, 'error'>): string {
  return kindOfError(errorOf(op));
}

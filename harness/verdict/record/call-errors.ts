// What the completion of a call says about its node.

import { isOutageText, mentionsTimeout } from '../../../checkers/history/error-meanings.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { kindOfError } from '../../core/error-kind.ts';

/** A compare-and-set that found another value was answered too. */
export function isAnswer({ type, found, error }: Op): boolean {
  return type === 'ok' || found !== undefined || error?.code === 'cas-mismatch';
}

/** A driver or a proxy may give up before `--op-timeout`. */
export function isTimeout({ error }: Pick<Op, 'error'>): boolean {
  return error !== undefined && mentionsTimeout(error);
}

/** A timeout, a lost connection or an HTTP status from 500 to 599. */
export function isOutage(op: Pick<Op, 'error'>): boolean {
  return (
    isTimeout(op) ||
    isOutageText(errorOf(op)) ||
    /(?:^|\b(?:HTTP|status|code)\D{0,8})5\d\d\b/i.test(errorOf(op))
  );
}

/** Whether the error came from a node that runs, and not from a timeout or a lost connection. */
export function isReply(op: Pick<Op, 'error'>): boolean {
  const isUnreached = isOutageText(errorOf(op)) && !/\b(?:HTTP|status)\D{0,8}[45]\d\d\b/i.test(errorOf(op));
  return !isTimeout(op) && op.error?.code !== 'no-client' && !isUnreached;
}

/** The system answers, and says no: the adapter lists the error as definite, and it reports no outage. */
export function isRefusal(op: Op): boolean {
  return op.type === 'fail' && op.error?.code === 'refused' && !isOutageText(errorOf(op));
}

export function errorOf({ error }: Pick<Op, 'error'>): string {
  return (error?.message ?? error?.code ?? 'no reply').split('\n', 1)[0]?.slice(0, 200) ?? '';
}

export function errorKind(op: Pick<Op, 'error'>): string {
  return kindOfError(errorOf(op));
}

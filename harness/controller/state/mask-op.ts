// Masks the secrets in an operation before it is recorded.

import type { Op } from '../../../checkers/history/operation.ts';
import { isJsonObject } from '../../../checkers/json.ts';
import { maskTexts } from '../../core/secrets/known-secrets.ts';

/** A value stays if a checker compares it, or if it is the argument with which a fault is repeated. */
export function maskOp(op: Op, isAction: boolean): Op {
  const { process, value, error, ext } = op;
  if (process === 'nemesis') return isJsonObject(value) && 'status' in value ? maskTexts(op) : op;
  if (isAction) return maskTexts(op);
  if (error === undefined && ext === undefined) return op;
  return { ...op, ...(error && { error: maskTexts(error) }), ...(ext && { ext: maskTexts(ext) }) };
}

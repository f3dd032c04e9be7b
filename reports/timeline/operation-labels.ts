// Labels and descriptions of operations for the page.

import { durationText, momentText } from '../../checkers/time-text.ts';
import { type DescribedOperation, operationText } from '../text/operation-text.ts';
import type { Operations } from './operations.ts';

/** `write 2 → ok`, `cas 1 ⇒ 2 → found 3`, `read → unknown, timeout`. */
export function operationLabel(operations: Operations, op: number, limit = 60): string {
  const { error, found, ...result } = operations.answer(op);
  const results: Record<string, DescribedOperation['result']> = {
    ok: result,
    fail: found === undefined ? { untold: true } : { ...found, mismatch: true },
  };
  const known = results[operations.outcome(op)];
  const text = operationText(
    { call: { f: operations.f(op), ...operations.call(op) }, ...(known !== undefined && { result: known }) },
    limit,
  );
  return error === undefined || found !== undefined ? text : `${text}, ${error.code.slice(0, limit)}`;
}

/** `write 2 → ok (HTTP 200)`. */
export function labelWithStatus(operations: Operations, op: number): string {
  const status = operations.httpStatus(op);
  return `${operationLabel(operations, op)}${status === undefined ? '' : ` (HTTP ${status})`}`;
}

export function operationSentence(operations: Operations, op: number): string {
  const [node, key] = [operations.node(op), operations.key(op)];
  const [begin, end] = [operations.begin[op] as number, operations.end[op] as number];
  const where = [
    `process ${operations.columns.process[op]}`,
    ...(node === undefined ? [] : [`on ${node}`]),
    ...(key === undefined ? [] : [`key ${key}`]),
  ].join(', ');
  const took = operations.isCompleted(op) ? `took ${durationText((end - begin) * 1000)}` : 'never completed';
  return `Operation ${operations.number(op)}, ${where}: ${labelWithStatus(operations, op)}; started at ${momentText(begin * 1000, 6)}, ${took}`;
}

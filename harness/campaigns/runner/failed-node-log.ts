// The end of the log of a node that did not start, as gates and campaigns store it.

import * as v from 'valibot';
import { shortened } from '../../../reports/text/safe-text.ts';
import type { HarnessProblem } from '../../api/run.ts';

const maxLines = 5;
const maxLineLength = 160;

export const nodeLogShape = v.object({ node: v.string(), lines: v.array(v.string()) });

export type FailedNodeLog = v.InferOutput<typeof nodeLogShape>;

/** Undefined unless the first problem has one. */
export function failedNodeLog([problem]: readonly HarnessProblem[]): FailedNodeLog | undefined {
  const { node, log = [] } = problem ?? {};
  if (node === undefined || log.length === 0) return undefined;
  return { node, lines: log.slice(-maxLines).map((line) => shortened(line, maxLineLength)) };
}

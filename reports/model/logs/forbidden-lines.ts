// Log lines that must never appear, with the lines around them.

import type { CheckResult } from '../../../checkers/checker.ts';
import { findDetails } from '../../../harness/verdict/details.ts';

const maxExcerpts = 3;

export interface LogExcerpt {
  /** `n2, nodes/n2/log.txt:120` */
  readonly place: string;
  readonly lines: readonly string[];
}

export function forbiddenLogExcerpts(result: CheckResult): LogExcerpt[] {
  return (findDetails(result, 'logs') ?? [])
    .slice(0, maxExcerpts)
    .map(({ node, file, line, context }) => ({ place: `${node}, ${file}:${line}`, lines: context }));
}

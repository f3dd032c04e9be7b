// Log lines that must never appear, with the lines around them.

import type { CheckResult } from '../../checkers/checker.ts';
import type { ForbiddenLine } from '../../harness/facts/recorded-facts.ts';

const maxExcerpts = 3;

export interface LogExcerpt {
  /** `n2, nodes/n2/log.txt:120` */
  readonly place: string;
  readonly lines: readonly string[];
}

export function forbiddenLogExcerpts({ parts }: CheckResult): LogExcerpt[] {
  const found = parts?.['logs'];
  if (found?.validity !== 'invalid') return [];
  return (found.details as unknown as readonly ForbiddenLine[])
    .slice(0, maxExcerpts)
    .map(({ node, file, line, context }) => ({ place: `${node}, ${file}:${line}`, lines: context }));
}

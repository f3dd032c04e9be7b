// The last log lines of the nodes of a cluster that did not recover.

import type { CheckResult } from '../../../checkers/checker.ts';
import { findDetails } from '../../../harness/verdict/details.ts';

export function stallLogs(
  result: CheckResult,
): { readonly node: string; readonly lines: readonly string[] }[] {
  const { lastLines = {} } = findDetails(result, 'liveness') ?? {};
  return Object.entries(lastLines).flatMap(([node, lines]) => (lines.length === 0 ? [] : { node, lines }));
}

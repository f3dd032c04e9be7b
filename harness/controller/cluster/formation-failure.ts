// Explains a cluster that did not form: the line that its nodes keep logging, and a common cause in the local environment.

import { logTail } from '../../core/crash-logs/process-log.ts';
import { mostRepeatedLine } from '../../core/crash-logs/repeated-line.ts';
import type { Node } from '../../core/environment.ts';
import { type EnvironmentError, FailedStartError } from '../../core/errors.ts';
import { announcedAddressAdvice } from '../../verdict/conclude.ts';
import type { TestPlan } from '../state/test-plan.ts';
import { seeLog } from './start-errors.ts';

const scannedBytes = 256 * 1024;
const maxLineLength = 400;

/** `reason`: what did not happen within the start timeout. */
export function formationFailure(
  { system, environment }: Pick<TestPlan, 'system' | 'environment'>,
  nodes: readonly Pick<Node, 'name' | 'logFiles'>[],
  { node, reason, cause }: { readonly node: string; readonly reason: string; readonly cause: unknown },
): EnvironmentError {
  const [repeated] = nodes
    .flatMap(({ name, logFiles }) =>
      logFiles.flatMap((file) => {
        const found = mostRepeatedLine(logTail(file, 0, scannedBytes));
        return found === undefined ? [] : [{ name, file, ...found }];
      }),
    )
    .sort((a, b) => b.count - a.count);
  const isProxied = environment.name === 'local' && nodes.length > 1 && system.isBuiltIn !== true;
  const clauses = [
    reason,
    ...(repeated
      ? [`${repeated.name} logged ${repeated.count} times: ${repeated.line.slice(0, maxLineLength)}`]
      : []),
    ...(isProxied ? [announcedAddressAdvice] : []),
  ];
  const file = repeated?.file ?? nodes.find(({ name }) => name === node)?.logFiles[0];
  return new FailedStartError(`${clauses.join('; ')}${seeLog(file)}`, { node, cause });
}

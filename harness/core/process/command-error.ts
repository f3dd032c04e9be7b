// The failure of a command that ran on a node.

import { errorLine } from '../crash-logs/process-log.ts';
import type { NodeName } from '../environment.ts';
import { EnvironmentError } from '../errors.ts';

/** `status` describes how the command failed, such as `exit code 1`. */
export function commandError(
  node: NodeName,
  [file = '']: readonly string[],
  status: string,
  output: string,
): EnvironmentError {
  const line = errorLine(output);
  return new EnvironmentError(`${node}: ${file}: ${status}${line === '' ? '' : `: ${line}`}`, { node });
}

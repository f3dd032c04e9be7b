// The failure of a command that ran on a node.

import type { NodeName } from '../environment.ts';
import { EnvironmentError } from '../errors.ts';
import { errorLine } from './process-log.ts';

/** `how`: such as `exit code 1`. */
export function commandError(
  node: NodeName,
  [file = '']: readonly string[],
  how: string,
  output: string,
): EnvironmentError {
  const line = errorLine(output);
  return new EnvironmentError(`${node}: ${file}: ${how}${line === '' ? '' : `: ${line}`}`, { node });
}

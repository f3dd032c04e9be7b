// Where a command's output says that a run's report is.

import { shellWords } from '../../harness/core/process/shell-words.ts';
import { singleLine } from './safe-text.ts';

/** A report may be missing, as after a full disk. */
export function reportLink(directory: string, isWritten: boolean): string {
  const command = shellWords(['faultline', 'report', directory]);
  return singleLine(isWritten ? `${directory}/report.html` : `not written; try ${command}`);
}

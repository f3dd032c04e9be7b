// Says how the processes of an imported history were numbered.

import type { ProcessRenumbering } from '../../history/process-lives.ts';
import { quoted } from '../../json-errors.ts';

type LineOf = (index: number) => number;

export function processNotes({ afterInfo, whileOpen, names }: ProcessRenumbering, lineOf: LineOf): string[] {
  const notes: string[] = [];
  if (names.has('')) notes.push('ops without a process are treated as coming from one client');
  const firstName = names.keys().find((name) => name !== '');
  if (firstName !== undefined)
    notes.push(`named processes, such as ${quoted(firstName)}, are numbered in order of appearance`);
  if (afterInfo.count > 0) {
    notes.push(
      `${describeReuse(afterInfo, 'after an info', lineOf)}, although that operation may still take effect; it is treated as a new process`,
    );
  }
  if (whileOpen.count > 0) {
    notes.push(
      `${describeReuse(whileOpen, 'before its operation has completed', lineOf)}; it is treated as a new process, and the operation stays indeterminate unless it completes`,
    );
  }
  return notes;
}

function describeReuse(
  { count, first }: ProcessRenumbering['afterInfo'],
  when: string,
  lineOf: LineOf,
): string {
  return count === 1
    ? `a process is reused ${when} (line ${lineOf(first)})`
    : `a process is reused ${when} (${count} times, first on line ${lineOf(first)})`;
}

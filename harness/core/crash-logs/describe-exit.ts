// Describes an exit that may have been deliberate.

import type { UnexpectedExit } from '../environment.ts';
import { describeCrash, exceptionOf } from './crash-site.ts';
import { exitKind } from './exit-kind.ts';
import { isFarewell } from './fatal-exception.ts';
import { errorLine, significantLines } from './process-log.ts';

const maxLineLength = 300;
const maxLinesAfterError = 3;

/** Such as `exited with code 1: lost the database`. A process that exits on purpose gives its reason last, or just before it says so. */
export function describeExit(exit: UnexpectedExit): string {
  if (exitKind(exit) !== 'exit' || exceptionOf(exit) !== undefined) return describeCrash(exit);
  const lines = exit.code === 0 ? [] : significantLines(exit.lastWords).map((line) => line.trim());
  const last = lines.findLastIndex((line) => !isFarewell(line));
  const recent = lines.slice(0, last + 1).slice(-maxLinesAfterError);
  const quoted = new Set([errorLine(recent.join('\n')), ...recent.slice(-1), ...lines.slice(-1)]);
  const reason = [...quoted].flatMap((line) => line.slice(0, maxLineLength) || []).join('; ');
  return `exited with code ${exit.code}${reason === '' ? '' : `: ${reason}`}`;
}

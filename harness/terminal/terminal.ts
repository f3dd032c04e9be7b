// Detects whether output goes to a terminal, or to a pipe, a file or a CI log.

import { wrappedText } from '../../reports/text/wrap-text.ts';

/** Longer lines are hard to read, however wide the terminal. */
const widest = 100;

/** Returns to the start of the line and clears it. */
export const eraseLine = '\r\u001b[K';

/** Whether lines may be redrawn in place. */
export function isLive(stream: NodeJS.WriteStream): boolean {
  const { CI, TERM } = process.env;
  return stream.isTTY && TERM !== 'dumb' && (CI === undefined || CI === '' || CI === 'false');
}

/** Erases the `^C` that the terminal shows when the key is pressed. */
export function eraseKeyPress(): void {
  if (isLive(process.stderr)) process.stderr.write(eraseLine);
}

/** Columns for text on standard output. Pipes and files get whole lines, because they are searched. */
export function outputWidth(): number {
  const { isTTY, columns } = process.stdout;
  return isTTY ? Math.min(columns > 0 ? columns : 80, widest) : Number.POSITIVE_INFINITY;
}

/** Help is read in a pager too, whose terminal is known from standard error. */
export function helpWidth(): number {
  return Math.min(process.stdout.columns ?? process.stderr.columns ?? widest, widest);
}

/** A message for standard error, which a terminal would break within words. */
export function errorText(text: string): string {
  const { isTTY, columns } = process.stderr;
  return isTTY && columns > 0 ? wrappedText(text, Math.min(columns, widest)) : text;
}

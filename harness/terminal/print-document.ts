// Prints the result of a gate or a campaign on standard output.

import type { Document } from '../../reports/document/document.ts';
import { terminalText } from '../../reports/document/plain-text.ts';
import { print } from './runnable-commands.ts';
import { isLive } from './terminal.ts';

/** `printed` has the ids of the rows that are on the screen already. */
export function printDocument(document: Document, printed: ReadonlySet<string> = new Set()): void {
  print(terminalText(document, { medium: isLive(process.stdout) ? 'terminal' : 'log', printed }));
}

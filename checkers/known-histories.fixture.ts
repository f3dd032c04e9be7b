// Locates the histories with known verdicts, which are not part of the repository. checkers/README.md says where to get them.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

interface KnownHistories {
  readonly directory: URL;
  readonly present: boolean;
  /** The end of a test's title, which says why it is skipped. */
  readonly skipNote: string;
}

export function knownHistories(collection: 'porcupine' | 'transactions'): KnownHistories {
  const parent = process.env['FAULTLINE_HISTORIES'] ?? resolve(import.meta.dirname, '../../shared/histories');
  const directory = pathToFileURL(`${resolve(parent, collection)}/`);
  const present = existsSync(new URL('expected.csv', directory));
  const reason = `FAULTLINE_HISTORIES has no ${collection}/expected.csv; see checkers/README.md`;
  return { directory, present, skipNote: present ? '' : ` (SKIPPED: ${reason})` };
}

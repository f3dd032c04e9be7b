// Locates other people's histories with known verdicts, which are not part of the repository. checkers/README.md says where to get them.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { TestContext } from 'vitest';

/** The collection's directory. Without it, the test is skipped, and says why. */
export function knownHistories(collection: 'porcupine' | 'transactions', context: TestContext): URL {
  const parent = process.env['FAULTLINE_HISTORIES'];
  if (parent && existsSync(resolve(parent, collection, 'expected.csv')))
    return pathToFileURL(`${resolve(parent, collection)}/`);
  const problem = parent ? `has no ${collection}/expected.csv` : 'is not set';
  const reason = `FAULTLINE_HISTORIES ${problem}; see checkers/README.md`;
  process.stderr.write(`skipped: ${context.task.name}: ${reason}\n`);
  return context.skip(reason);
}

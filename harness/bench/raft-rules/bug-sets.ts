// The sets of bugs that can be injected into the store in testdata/.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Bug {
  readonly name: string;
  readonly source: string;
}

/** `store` is the store's directory. */
export function readBugSets(store: string): Record<'present' | 'tuning' | 'held-out', Bug[]> {
  const read = (file: string) => JSON.parse(readFileSync(join(store, file), 'utf8')) as Bug[];
  return { present: read('bugs.json'), tuning: read('tuning.json'), 'held-out': read('held-out.json') };
}

// Says on which version a node crashed. No signature includes this, since one bug may be in several versions.

import type { RunningVersion } from '../system.ts';

/** `crashed`, `crashed on 5.7.0`, or `crashed on 5.7.0, after a downgrade from 5.9.0`. */
export function crashedText({ version, downgradedFrom }: Partial<RunningVersion>): string {
  if (version === undefined) return 'crashed';
  return `crashed on ${version}${downgradedFrom === undefined ? '' : `, after a downgrade from ${downgradedFrom}`}`;
}

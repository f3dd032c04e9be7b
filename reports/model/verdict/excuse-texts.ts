// The columns in which `faultline list excuses` and a run's page describe an excuse.

import type { Excuse } from '../../../harness/verdict/details.ts';

export const excuseColumns = [
  'what is excused',
  'on which nodes',
  'for how long',
  'why a correct system may do that',
];

export function excuseCells({ text }: Excuse): readonly string[] {
  return [text.what, text.nodes, text.howLong, text.why];
}

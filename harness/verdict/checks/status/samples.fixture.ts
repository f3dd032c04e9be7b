// Builds status samples for tests.

import type { StatusSample } from '../../../facts/status-lines.ts';

export type Fields = Partial<StatusSample>;

/** One a second, of n1 in its first life unless the fields say otherwise. */
export const samplesOf = (all: readonly Fields[]): StatusSample[] =>
  all.map((fields, i) => ({ time: i * 1e9, node: 'n1', generation: 1, incarnation: 1, ...fields }));
export const leading = (term: number, n2: number): Fields => ({ term, role: 'leader', matchIndex: { n2 } });

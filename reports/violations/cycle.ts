// Shows transactions that would each have to take effect before the next, and the last before the first.

import type { CycleEvidence, CycleStep } from '../../checkers/counterexample.ts';
import { operationRef } from '../../checkers/operation-reference.ts';
import { cycleDiagram } from '../html/pictures/cycle-diagram.ts';
import type { ShownViolation } from './violation-kinds.ts';

export function cycle(evidence: CycleEvidence): ShownViolation {
  return {
    reasonsTitle: 'Why no order is possible',
    details: () => ({
      title: `Cycle (${evidence.anomaly})`,
      lines: evidence.steps.map((step, i) => stepText(step, evidence, i)),
    }),
    picture: (input) => cycleDiagram(input, evidence),
    hint: hintFor(evidence),
  };
}

const edgeMeanings = {
  ww: 'ww: the next transaction wrote a later version',
  wr: 'wr: the next transaction read this one’s write',
  rw: 'rw: this transaction missed the next one’s write',
  process: 'process: one client ran them in this order',
  realtime: 'realtime: this transaction completed before the next one began',
} as const;

function hintFor({ steps, contradiction }: CycleEvidence): string {
  if (steps.length === 0) return 'Every order of these operations contradicts their results.';
  const meanings = Object.entries(edgeMeanings).filter(([name]) => steps.some(({ kind }) => kind === name));
  return [
    'Each arrow points to an operation that must come later.',
    ...(contradiction === undefined ? ['The arrows form a cycle, so no order is possible.'] : []),
    ...(steps.some(({ write }) => write !== undefined)
      ? ['Conflicting micro-operations are highlighted.']
      : []),
    ...(meanings.length === 0 ? [] : [`(${meanings.map(([, meaning]) => meaning).join('; ')}.)`]),
  ].join(' ');
}

/** One sentence for each edge, and the contradiction last. */
function stepText({ from, to, because }: CycleStep, evidence: CycleEvidence, i: number): string {
  const { steps, contradiction } = evidence;
  const isLast = i === steps.length - 1;
  if (contradiction !== undefined) return isLast ? `${because}, but ${contradiction}` : because;
  const order = `${nameOf(from, evidence)} comes before ${nameOf(to, evidence)}`;
  return isLast ? `but ${because}, so ${order}: a contradiction` : `${because}, so ${order}`;
}

function nameOf(id: number, { names }: CycleEvidence): string {
  return names?.[id] ?? operationRef(id);
}

// The form of the remark that two nodes acknowledged writes while a third refused them.

import type { RecordedCall } from './recorded-calls.fixture.ts';
import { type Evidence, type Form, form, pattern, time, word } from './sentence-forms.fixture.ts';

const isWrite = ({ f }: RecordedCall): boolean => f !== 'read';

/** The writes that ended in each period between two events of the nemesis. */
function periodsOf({ all, nemesis }: Evidence): readonly (readonly RecordedCall[])[] {
  const faults = nemesis.filter(({ f }) => f !== 'phase' && f !== 'await-leader');
  const edges = [-1, ...faults.flatMap(({ start, end }) => [start, end]), Infinity].sort((a, b) => a - b);
  const endOf = ({ reply }: RecordedCall): number => reply?.index ?? Infinity;
  return edges
    .slice(1)
    .map((to, i) => all.filter((call) => isWrite(call) && endOf(call) > (edges[i] ?? 0) && endOf(call) < to));
}

/** One of the two acknowledged a write between two of the other's, and the third acknowledged none but turned several away. */
function hasRivals(writes: readonly RecordedCall[], one: string, other: string, third: string): boolean {
  const acknowledged = (node: string) => writes.filter((each) => each.node === node && each.outcome === 'ok');
  const interrupts = (a: string, b: string): boolean =>
    acknowledged(b).some(
      ({ start, end }) =>
        acknowledged(a).some((before) => before.end < start) &&
        acknowledged(a).some((after) => after.start > end),
    );
  const refused = writes.filter(({ node, reply }) => node === third && reply?.error !== undefined);
  return (
    (interrupts(one, other) || interrupts(other, one)) &&
    acknowledged(third).length === 0 &&
    refused.length > 2
  );
}

const conclusion = pattern(/ refused them\. If only a leader should, there were two\./, () => true);

export const writerRemarks: readonly Form[] = [
  form`${word} and ${word} both acknowledged writes before any fault, while ${word}${conclusion}`(
    (evidence, one, other, third) => hasRivals(periodsOf(evidence)[0] ?? [], one, other, third),
  ),
  form`${word} and ${word} both acknowledged writes around ${time}, while ${word}${conclusion}`(
    (evidence, one, other, isAt, third) =>
      periodsOf(evidence).some(
        (writes) => writes.some(({ endTime }) => isAt(endTime)) && hasRivals(writes, one, other, third),
      ),
  ),
];

// The only key that version 0.6.0 added to the register workload. It is written first and read last, since after a restart that lost
// everything, clients may overwrite each key in use before they read it.

import { addedField } from '../../checkers/history/added-calls.ts';
import type { Call, Op } from '../../checkers/history/operation.ts';
import { writeOnceKey } from '../../checkers/objects/register/write-once-keys.ts';
import { nanosPerSecond } from '../../harness/core/time/clock.ts';
import { type Wrapper, wrapper } from '../../harness/generator/generator.ts';
import { marked } from '../../harness/generator/marks.ts';

export const witnessKey = writeOnceKey(1);

const maxCalls = 50;
/** The number of other writes between two of these calls, so that they reach every node. */
const otherWrites = 2;
/** The longest default lap in 0.6.0. During a longer one, the key is read and rewritten, so that it does not expire in a cache. */
const maxLapNanos = 5 * nanosPerSecond;

interface Witness {
  /** The call that has yet to succeed. */
  readonly due: 'read' | 'write' | undefined;
  readonly calls: number;
  /** The number of other writes that come first. */
  readonly others: number;
  /** When the current lap began, or the key was last renewed in it. */
  readonly inLapSince: number | undefined;
}

export const withWitnessKey: Wrapper = wrapper<Witness>(
  { due: 'write', calls: 0, others: 0, inLapSince: undefined },
  {
    next(self, context) {
      const { due, calls, others } = self.state;
      const next = self.inner.next(context);
      if (next.kind !== 'op' || next.op.call.f === 'read' || due === undefined || calls >= maxCalls)
        return self.pass(next);
      if (others > 0) return self.pass(next, { ...self.state, others: others - 1 });
      const call: Call = { f: due, key: witnessKey, ...(due === 'write' && { value: calls + 1 }) };
      const after = { ...self.state, calls: calls + 1, others: otherWrites };
      const rest = self.around(next.kept ?? self.inner, after);
      return marked({ kind: 'op', op: { ...next.op, call }, rest }, 'write-once');
    },
    update: (self, context, event) =>
      self.around(self.inner.update(context, event), witnessAfter(self.state, event)),
  },
);

function witnessAfter(witness: Witness, { type, f, key, value = null, time, ext }: Op): Witness {
  const { due, inLapSince } = witness;
  if (key === witnessKey) {
    if (type !== 'ok' || f !== due) return witness;
    // A key that is lost stays so, for the final reads.
    return { ...witness, others: 0, due: f === 'read' && value !== null ? 'write' : undefined };
  }
  if (type !== 'invoke') return witness;
  if (ext?.[addedField] !== 'lap')
    return inLapSince === undefined ? witness : { ...witness, inLapSince: undefined };
  if (inLapSince === undefined) return { ...witness, inLapSince: time };
  return time - inLapSince < maxLapNanos ? witness : { ...witness, due: due ?? 'read', inLapSince: time };
}

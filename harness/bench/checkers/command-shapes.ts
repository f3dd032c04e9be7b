// The histories on which whole commands are compared.

import { ABSENT } from '../../../checkers/history/columns.ts';
import type { History } from '../../../checkers/history/history.ts';
import { completionsWhere } from '../../../checkers/history/operation-kinds.ts';
import { jepsenShape } from './bench-rows.ts';
import { type SimulationShape, simulatedHistory } from './simulated-history.ts';
import { simulatedStrings } from './simulated-strings.ts';

export interface CommandShape {
  /** Space-separated words that select shapes on the command line. */
  readonly name: string;
  /** For the reference checker. Faultline infers it. */
  readonly model: string;
  readonly verdict: 'valid' | 'invalid';
  readonly history: (operations: number) => History;
}

function registers(name: string, shape: Partial<SimulationShape>) {
  const history = (operations: number): History =>
    simulatedHistory(1, { clients: 10, writes: 0.25, cas: 0.25, ...shape, operations });
  // An old value may be current again, so a wrong read finds its key absent instead.
  return { name, model: 'cas-register', history, forgets: shape.values !== undefined };
}

const validShapes = [
  registers('unique 1-key', {}),
  registers('unique 1000-keys', { keys: 1_000 }),
  registers('five-values 1-key', { values: 5, clients: 5 }),
  registers('five-values 1000-keys', { values: 5, keys: 1_000 }),
  registers('jepsen', jepsenShape),
  registers('deletes', { keys: 10, deletes: 0.1 }),
  {
    name: 'appends',
    model: 'kv-append',
    history: (operations: number) => simulatedStrings(1, { clients: 10, keys: 10, operations }),
    forgets: false,
  },
];

export const commandShapes: readonly CommandShape[] = validShapes.flatMap(
  ({ name, model, history, forgets }) => [
    { name: `${name} valid`, model, verdict: 'valid', history },
    {
      name: `${name} invalid`,
      model,
      verdict: 'invalid',
      history: (operations) => withStaleRead(history(operations), forgets),
    },
  ],
);

/** The reads of a key that come before the stale one. */
const EARLIER_READS = 15;

/** One read in the second half returns the first value that was read on its key, or nothing if the store `forgets`. */
function withStaleRead(history: History, forgets: boolean): History {
  const { key, value } = history.raw.columns;
  const reads = completionsWhere(
    history,
    ({ f, outcome, result }) => (f === 'read' || f === 'get') && outcome === 'ok' && result !== 'absent',
  );
  const byKey = new Map<number, { readonly first: number; count: number }>();
  for (const end of reads) {
    const seen = byKey.get(key[end]!) ?? { first: value[end]!, count: 0 };
    byKey.set(key[end]!, seen);
    if (seen.count++ >= EARLIER_READS && end > history.length / 2)
      return history.withColumns({ value: value.with(end, forgets ? ABSENT : seen.first) });
  }
  throw new Error('the history is too short for a stale read');
}

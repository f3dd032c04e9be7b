// --reread-keys. A node with a wrong entry in the middle of its log, or a snapshot that lacks some keys, still returns
// correct results for every key written since. Only keys that clients no longer use reveal the damage.

import type { Op } from '../checkers/history/operation.ts';
import type { Stream } from '../harness/core/random.ts';
import { type Wrapper, wrapper } from '../harness/generator/generator.ts';

/** Logs diverge at leader changes: at writes with an unknown outcome, and up to this many successful writes after them. */
const writesAfterUnknown = 3;
const maxSuspects = 100;

interface State {
  readonly reads: number;
  /** The keys of those writes. */
  readonly suspects: readonly string[];
  /** How many of the next successful writes add their key. */
  readonly left: number;
}

/** For calls on the keys `PREFIX1`, `PREFIX2` …: half of the reads go to an earlier key, most of them to one that was written around a failure. */
export function rereading(prefix: string, stream: Stream): Wrapper {
  const [kinds, places] = [stream.fork('kind'), stream.fork('place')];
  const keyOfRead = ({ reads, suspects }: State, own: string): string => {
    const kind = kinds.draw(reads);
    if (kind < 1 / 2) return own;
    const suspect = kind < 7 / 8 ? suspects[places.integer(reads, suspects.length)] : undefined;
    return suspect ?? `${prefix}${1 + places.integer(reads, Number(own.slice(prefix.length)))}`;
  };
  return wrapper<State>(
    { reads: 0, suspects: [], left: 0 },
    {
      next(self, context) {
        const next = self.inner.next(context);
        if (next.kind !== 'op' || next.op.call.f !== 'read') return self.pass(next);
        const call = { ...next.op.call, key: keyOfRead(self.state, next.op.call.key ?? '') };
        return self.pass(next, { ...self.state, reads: self.state.reads + 1 }, { ...next.op, call });
      },
      track: (state, event) => stateAfter(state, event, prefix),
    },
  );
}

function stateAfter(state: State, { type, f, key = '' }: Op, prefix: string): State {
  const isSuspect = type === 'info' || (type === 'ok' && state.left > 0);
  if (!isSuspect || f === 'read' || !key.startsWith(prefix)) return state;
  return {
    reads: state.reads,
    suspects: [...state.suspects.filter((other) => other !== key), key].slice(-maxSuspects),
    left: type === 'info' ? writesAfterUnknown : state.left - 1,
  };
}

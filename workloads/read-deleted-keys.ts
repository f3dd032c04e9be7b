// Reads the keys of deleted-keys.ts at the end of a run. Each node that serves gets all reads, since a key may come back on only one.

import type { Op } from '../checkers/history/operation.ts';
import { isDeletableKey } from '../checkers/objects/register/deleted-keys.ts';
import { exhausted, type OpGenerator, pending } from '../harness/generator/generator.ts';
import { maxFailures } from './write-once-keys.ts';

/** The reads of one thread. */
interface Reader {
  readonly unread: readonly string[];
  readonly isWaiting: boolean;
  /** In a row. */
  readonly failures: number;
  /** The node that answered its last read. */
  readonly node?: string | undefined;
}

/** The first `threads` threads begin at different nodes. Needs all earlier events. The newest keys come first, in case time runs out. */
export function readingDeletedKeys(threads: number, keys: readonly string[] = []): OpGenerator {
  const reader: Reader = { unread: keys, isWaiting: false, failures: 0 };
  const self: OpGenerator = {
    next: (context) => reading(Array.from({ length: threads }, () => reader)).next(context),
    update: (_context, { type, f, key }) =>
      type === 'ok' && f === 'write' && isDeletableKey(key) && !keys.includes(key)
        ? readingDeletedKeys(threads, [key, ...keys])
        : self,
  };
  return self;
}

function reading(readers: readonly Reader[]): OpGenerator {
  const self: OpGenerator = {
    next({ free, time }) {
      for (const thread of free.filter((each) => each !== 'nemesis')) {
        const reader = readers[thread];
        const key = reader?.unread[0];
        if (reader === undefined || key === undefined) continue;
        const rest = reading(readers.with(thread, { ...reader, isWaiting: true }));
        return { kind: 'op', op: { time, thread, call: { f: 'read', key } }, rest, kept: self };
      }
      return readers.some(({ unread }) => unread.length > 0) ? pending(self, Infinity) : exhausted;
    },
    update(context, event) {
      const thread = Number(context.threadOf(event.process));
      const reader = readers[thread];
      if (event.type === 'invoke' || reader?.isWaiting !== true) return self;
      return reading(readers.with(thread, readerAfter(reader, event, readers.toSpliced(thread, 1))));
    },
  };
  return self;
}

function readerAfter({ unread, failures }: Reader, { type, node }: Op, others: readonly Reader[]): Reader {
  if (type !== 'ok')
    return { unread: failures + 1 < maxFailures ? unread : [], isWaiting: false, failures: failures + 1 };
  // Clients that follow the leader all end up at one node.
  if (node !== undefined && others.some((other) => other.node === node))
    return { unread: [], isWaiting: false, failures: 0 };
  return { unread: unread.slice(1), isWaiting: false, failures: 0, node };
}

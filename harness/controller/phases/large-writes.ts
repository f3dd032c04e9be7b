// Writes the large values in a row, as soon as the store accepts writes in the main phase.

import type { Op } from '../../../checkers/history/operation.ts';
import { isLargeKey, largeKey } from '../../facts/large-values/large-keys.ts';
import { isFinished, isOwnSize, type SizeSearch, searchAfter } from '../../facts/large-values/size-search.ts';
import { type Context, type Thread, type Wrapper, wrapper } from '../../generator/generator.ts';
import { marked } from '../../generator/marks.ts';

interface State {
  readonly isMain: boolean;
  /** A fault is being injected or healed. */
  readonly isNemesisBusy: boolean;
  /** The thread that writes next. Its last write has succeeded, so its node accepts writes. */
  readonly writer?: Thread | undefined;
  readonly isWriting: boolean;
  readonly attempts: number;
  readonly search: SizeSearch;
}

/** It needs all events. The calls come on top of the inner generator's, which never sees them. */
export function withLargeWrites(start: SizeSearch): Wrapper {
  return wrapper<State>(
    { isMain: false, isNemesisBusy: false, isWriting: false, attempts: 0, search: start },
    {
      next(self, context) {
        const { isMain, isNemesisBusy, isWriting, writer: thread, search } = self.state;
        const isDue = isMain && !isNemesisBusy && !isWriting && !isFinished(search);
        if (!isDue || thread === undefined || !context.free.includes(thread))
          return self.pass(self.inner.next(context));
        const attempts = self.state.attempts + 1;
        const key = largeKey(attempts, isOwnSize(search) ? undefined : search.size.bytes);
        const call = { f: 'write', key, value: attempts };
        const rest = self.around(self.inner, { ...self.state, attempts, isWriting: true });
        return marked({ kind: 'op', op: { time: context.time, thread, call }, rest }, 'write-once');
      },
      update(self, context, event) {
        const inner = isLargeKey(event.key) ? self.inner : self.inner.update(context, event);
        return self.around(inner, stateAfter(self.state, context, event));
      },
    },
  );
}

function stateAfter(state: State, context: Context, event: Op): State {
  const { process, type, f, key, value } = event;
  if (process === 'nemesis') {
    const isMain = f === 'phase' && type === 'invoke' ? value === 'main' : state.isMain;
    return { ...state, isMain, isNemesisBusy: type === 'invoke', writer: undefined };
  }
  if (type === 'invoke' || f === 'read') return state;
  const writer = type === 'ok' ? context.threadOf(process) : undefined;
  if (!isLargeKey(key)) return writer === undefined ? state : { ...state, writer };
  return { ...state, writer, isWriting: false, search: searchAfter(state.search, event) };
}

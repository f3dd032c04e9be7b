// A call that timed out or lost its connection may still take effect, but many clients record it as `fail`.

import { phases } from '../../faults/fault-spans.ts';
import { errorText, mayBeUnanswered, meaningOf } from '../../history/error-meanings.ts';
import { isRead } from '../../history/reads.ts';
import { errorSubject } from '../../readings/error-subject.ts';
import type { CallReader } from './known-calls.ts';

export const failedTimeouts: CallReader = (loaded, { reading, skipResults }) => {
  if (skipResults === true) return loaded;
  const { history, notes } = loaded;
  const timeouts = [...history.raw.errors].flatMap((end) => {
    const error = history.type(end) === 'fail' && !history.isNemesis(end) ? history.error(end) : undefined;
    if (error === undefined || history.found(end) !== undefined || !mayBeUnanswered(meaningOf(error)))
      return [];
    const hasNoEffect = history.f(end) === 'list' || isRead(history.op(history.partner(end)));
    return hasNoEffect ? [] : [{ end, error }];
  });
  if (timeouts.length === 0 || phases(history).length > 0) return loaded;
  const indefinite = timeouts
    .filter(({ end, error }) =>
      reading.assumesFor(
        'indefiniteTimeouts',
        errorSubject('indefiniteTimeouts', reading.settled, history, end, error),
        errorText(error),
      ),
    )
    .map(({ end }) => end);
  if (indefinite.length === 0) return loaded;
  const note =
    'a call that failed without an answer is treated as having an unknown outcome; record it as info';
  return { ...loaded, history: history.withOutcomes(indefinite, 'info'), notes: [...notes, note] };
};

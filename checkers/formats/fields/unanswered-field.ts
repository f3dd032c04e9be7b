// Reads a flag such as `ambiguous` or `timed_out`, with which a recorder marks the calls whose outcome it does not know.

import { bare } from '../../json-errors.ts';
import { reportsError, roleOf, saysUnanswered } from './field-roles.ts';
import type { FieldReader } from './known-fields.ts';

/** A call that the file calls ok keeps its outcome. */
export const unansweredField: FieldReader = (loaded, { name, values }) => {
  const role = roleOf(name);
  if (role !== 'failure' && role !== 'completion') return undefined;
  const { history, notes, areSuccessesAssumed } = loaded;
  // Beside other numbers, 0 and 1 are counts. A `timeout` of 1 may be a second.
  const areBits = values.values().every((value) => value === 0 || value === 1) && name !== 'timeout';
  const unknown = [...values]
    .filter(([index, value]) => {
      if (typeof value === 'number' && !areBits) return false;
      const flag = areBits ? value === 1 : value;
      if (history.type(index) === 'fail') return saysUnanswered(name, flag);
      const isMarked = saysUnanswered(name, flag) || reportsError(name, flag, history.f(index));
      return history.type(index) === 'ok' && areSuccessesAssumed === true && isMarked;
    })
    .map(([index]) => index);
  if (unknown.length === 0) return undefined;
  const note = `a call that ${bare(name)} marks is treated as having an unknown outcome`;
  return { ...loaded, history: history.withOutcomes(unknown, 'info'), notes: [...notes, note] };
};

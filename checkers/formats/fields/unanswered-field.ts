// Reads a flag such as `ambiguous` or `timed_out`, with which a recorder marks the calls whose outcome it does not know.

import { bare } from '../../json-errors.ts';
import { reportsError, roleOf, saysUnanswered } from './field-roles.ts';
import type { FieldReader } from './known-fields.ts';

/** A call that the file calls ok keeps its outcome, and is then rejected as a contradiction. */
export const unansweredField: FieldReader = (loaded, { name, values }) => {
  const role = roleOf(name);
  if (role !== 'failure' && role !== 'completion') return undefined;
  const { history, notes, areSuccessesAssumed } = loaded;
  const unknown = [...values]
    .filter(([index, value]) =>
      history.type(index) === 'ok'
        ? areSuccessesAssumed === true && reportsError(name, value, history.f(index))
        : history.type(index) === 'fail' && saysUnanswered(name, value),
    )
    .map(([index]) => index);
  if (unknown.length === 0) return undefined;
  const note = `a call that ${bare(name)} marks is treated as having an unknown outcome`;
  return { ...loaded, history: history.withOutcomes(unknown, 'info'), notes: [...notes, note] };
};

// Reads a field such as `found`, which says whether a read found its key. Go programs write a zero value beside `found: false`.

import { HistoryError } from '../../history/history.ts';
import type { Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { textOf } from '../rules/versioned-values.ts';
import { ignoringField } from './extra-fields.ts';
import { isFalse, roleOf } from './field-roles.ts';
import type { FieldReader } from './known-fields.ts';

const zeroValues: readonly Json[] = [null, 0, '', '0', false];

export const presenceField: FieldReader = (loaded, { name, values }) => {
  if (roleOf(name) !== 'presence') return undefined;
  const { history, notes } = loaded;
  const completions = [...values].filter(([index]) => history.type(index) === 'ok');
  const isRead = ([index]: readonly [number, Json]): boolean =>
    /^(?:read|get|dequeue|pop)$/.test(history.f(index));
  const reads = completions.filter(isRead);
  const hasValue = ([index]: readonly [number, Json]): boolean => (history.value(index) ?? null) !== null;
  // Without values beside them, 0 and 1 are the values that were found.
  const isFlag = (flag: Json): boolean =>
    /^(?:true|t|yes|false|f|no)$/i.test(textOf(flag).replaceAll('"', ''));
  const allowsNumbers = reads.some(hasValue);
  const areFlags = reads.every(([, flag]) => isFlag(flag) || (allowsNumbers && (flag === 0 || flag === 1)));
  if (reads.length === 0 || !areFlags) return undefined;
  const absent = reads.filter((read) => isFalse(read[1]) && hasValue(read));
  const [index, flag] = absent.find(([end]) => !zeroValues.includes(history.value(end) ?? null)) ?? [];
  if (index !== undefined)
    throw new HistoryError(
      index,
      `the ${history.f(index)} has ${bare(name)} ${textOf(flag)}, but also has a value; omit the value if nothing was found`,
    );
  const valueless = reads.filter((read) => !isFalse(read[1]) && !hasValue(read));
  const unused = [...valueless, ...completions.filter((each) => !isRead(each) && !isFalse(each[1]))];
  const added = [
    ...(absent.length > 0 ? [`a read with ${bare(name)} false is treated as finding nothing`] : []),
    ...(valueless.length > 0 ? [`a read with ${bare(name)} true but no value is left out`] : []),
  ];
  const endsOf = (events: typeof reads): number[] => events.map(([end]) => end);
  return {
    ...ignoringField(loaded, name, endsOf(unused)),
    history: history.withoutValues(endsOf(absent)).withOutcomes(endsOf(valueless), 'info'),
    notes: [...notes, ...added],
  };
};

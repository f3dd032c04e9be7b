// The schema of an object that people type. Pure.

import * as v from 'valibot';
import { withSpelledFields } from '../../core/known-spelling.ts';
import { allowedInstead } from '../../core/nearest-word.ts';

/** Its fields may be in capitals. An unknown one is reported first, since it is often the missing one with a typo. */
export function typedObject<Entries extends v.ObjectEntries>(entries: Entries) {
  const names = Object.keys(entries);
  const unknownField = (input: object): string | undefined =>
    Object.keys(input).find((name) => !names.includes(name));
  return v.pipe(
    v.custom<object>(
      (input) => typeof input === 'object' && input !== null && !Array.isArray(input),
      `must be an object with the fields ${names.join(', ')}`,
    ),
    v.transform((input) => withSpelledFields(input, names)),
    v.rawCheck(({ dataset, addIssue }) => {
      const name = dataset.typed ? unknownField(dataset.value) : undefined;
      if (name !== undefined)
        addIssue({ message: `unknown field '${name}'; ${allowedInstead(name, names)}` });
    }),
    v.transform((input): unknown => input),
    v.object(entries, 'is missing'),
  );
}

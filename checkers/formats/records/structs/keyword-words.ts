// EDN writes a function, an outcome or an error as a keyword, where other formats have a plain word.

import { changed, nameOfRole, namesOf, type RecordStep } from './record-fields.ts';

export const keywordWords: RecordStep = (records, { style }) => {
  if (style !== 'keyword') return records;
  const names = (['f', 'type', 'error'] as const).flatMap((role) => nameOfRole(namesOf(records), role) ?? []);
  return records.map((record) => {
    const words = names.map((name) => {
      const word = record.get(name);
      return [name, typeof word === 'string' ? word.replace(/^:/, '') : word] as const;
    });
    return changed(record, Object.fromEntries(words));
  });
};

// A field that says `ok` or `fail` of every call has their outcomes, whatever its name.

import { bare } from '../../../json-errors.ts';
import { outcomes } from '../../fields/stated-outcome.ts';
import { changed, nameOfRole, namesOf, otherNames, type RecordStep } from './record-fields.ts';

export const unnamedOutcomes: RecordStep = (records, { notes }) => {
  if (nameOfRole(namesOf(records), 'type') !== undefined) return records;
  const name = otherNames(records).find((each) => {
    const words = new Set(records.map((record) => record.get(each)));
    return words.has('ok') && words.values().every((word) => typeof word === 'string' && outcomes.has(word));
  });
  if (name === undefined) return records;
  notes.push(`the field ${bare(name)} is read as the outcome of an operation`);
  return records.map((record) => changed(record, { [name]: undefined, outcome: record.get(name) }));
};

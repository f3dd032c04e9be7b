// A field named `version` may describe the server or the recorder instead of a key.

import type { LoadedHistory } from '../../history/history-reader.ts';
import { bare } from '../../json-errors.ts';
import type { Reading } from '../../readings/reading.ts';
import { type ExtraField, extraFields } from '../fields/extra-fields.ts';
import { isVersionName, readCalls } from '../fields/field-roles.ts';
import type { CallReader } from './known-calls.ts';

/** Removes such fields. They stay listed as unchecked. */
export const softwareVersions: CallReader = (loaded, { reading }) => {
  const names = extraFields(loaded.history, isVersionName)
    .filter((field) => describesSoftware(field, loaded, reading))
    .map(({ name }) => name);
  if (names.length === 0) return loaded;
  const history = loaded.history.changed((op) => ({
    ...op,
    ext: Object.fromEntries(Object.entries(op.ext ?? {}).filter(([name]) => !names.includes(name))),
  }));
  const notes = names.map(
    (name) =>
      `the field ${bare(name)} is treated as the version of the software; if it is the key's, use --assume key-version`,
  );
  return { ...loaded, history, notes: [...loaded.notes, ...notes] };
};

function describesSoftware(
  { name, values }: ExtraField,
  { history, hasWholeOperations }: LoadedHistory,
  reading: Reading,
): boolean {
  const distinct = [...new Set(values.values())];
  const isConstant = distinct.length === 1 && values.size > 1;
  const areReleases = distinct.every((value) => typeof value === 'string' && /^v?\d+\.\d+\.\d+/.test(value));
  if (/tag/i.test(name) || !(isConstant || areReleases)) return false;
  // A client does not know a key's version before it reads the key.
  const precedesRead =
    hasWholeOperations !== true &&
    [...values.keys()].some((index) => history.type(index) === 'invoke' && readCalls.has(history.f(index)));
  if (precedesRead || (isConstant && areReleases)) return reading.settled.softwareVersion ?? true;
  return reading.assumes('softwareVersion', `${bare(name)} ${bare(JSON.stringify(distinct[0]))}`);
}

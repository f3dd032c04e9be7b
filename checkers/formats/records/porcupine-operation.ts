// Porcupine's operations, whose `Input` and `Output` have whatever form the model expects.

import type { Json } from '../../json.ts';
import { membersOf } from '../../objects/map/map-members.ts';
import type { Fields } from '../rules/imported-operation.ts';
import { columnsOf } from '../table/table-columns.ts';

export interface PorcupineOperation {
  /** The record with `Input` as its value. The function and the key come from `Input`, unless the record has its own. */
  readonly fields: Fields;
  readonly output: Json;
}

/** Undefined for a record without `Input`. */
export function porcupineOperation(record: Fields): PorcupineOperation | undefined {
  const names = [...record.keys()];
  const inputName = names.find((name) => /^input$/i.test(name));
  if (inputName === undefined) return undefined;
  const { roles } = columnsOf(names.filter((name) => name !== inputName));
  if (roles.has('value')) return undefined;
  const outputName = names.find((name) => /^output$/i.test(name)) ?? '';
  const input = record.get(inputName) ?? null;
  const members = membersOf(input) ?? [];
  const inputRoles = columnsOf(members.map(([name]) => name)).roles;
  const fields = new Map(
    names
      .filter((name) => name !== inputName && name !== outputName)
      .map((name) => [name, record.get(name) ?? null]),
  );
  fields.set('value', input);
  if (!roles.has('f')) fields.set('f', members[inputRoles.get('f') ?? -1]?.[1] ?? 'call');
  if (!roles.has('key')) fields.set('key', members[inputRoles.get('key') ?? -1]?.[1] ?? null);
  return { fields, output: record.get(outputName) ?? null };
}

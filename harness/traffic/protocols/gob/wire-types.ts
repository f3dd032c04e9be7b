// The types of gob. A stream defines its own by sending values of a predefined struct. Pure.

import type { Json } from '../../../../checkers/json.ts';

export interface Field {
  readonly name: string;
  readonly id: number;
}

export interface StructType {
  readonly kind: 'struct';
  /** Empty if the sender's process first met the type in a map, or in a slice of pointers. */
  readonly name: string;
  readonly fields: readonly Field[];
}

export interface MapType {
  readonly kind: 'map';
  readonly key: number;
  readonly element: number;
}

/** In the order of their IDs, from 1. */
const basicKinds = ['bool', 'int', 'uint', 'float', 'bytes', 'string', 'complex', 'interface'] as const;

/** A `marshaled` type encodes itself, as `time.Time` does. */
export type WireType =
  | { readonly kind: (typeof basicKinds)[number] | 'marshaled' }
  | { readonly kind: 'list'; readonly element: number }
  | MapType
  | StructType;

export const minUserId = 64;

const ids = {
  int: 2,
  string: 6,
  array: 17,
  common: 18,
  slice: 19,
  struct: 20,
  field: 21,
  fields: 22,
  map: 23,
  marshaled: 24,
};

function struct(fields: Readonly<Record<string, number>>): StructType {
  return { kind: 'struct', name: '', fields: Object.entries(fields).map(([name, id]) => ({ name, id })) };
}

/** A definition sets one of these fields. */
export const definitionType = struct({
  array: ids.array,
  slice: ids.slice,
  struct: ids.struct,
  map: ids.map,
  gobEncoder: ids.marshaled,
  binaryMarshaler: ids.marshaled,
  textMarshaler: ids.marshaled,
});

export const builtInTypes: ReadonlyMap<number, WireType> = new Map<number, WireType>([
  ...basicKinds.map((kind, index) => [index + 1, { kind }] as const),
  [ids.common, struct({ name: ids.string, id: ids.int })],
  [ids.array, struct({ common: ids.common, element: ids.int, length: ids.int })],
  [ids.slice, struct({ common: ids.common, element: ids.int })],
  [ids.struct, struct({ common: ids.common, fields: ids.fields })],
  [ids.field, struct({ name: ids.string, id: ids.int })],
  [ids.fields, { kind: 'list', element: ids.field }],
  [ids.map, struct({ common: ids.common, key: ids.int, element: ids.int })],
  [ids.marshaled, struct({ common: ids.common })],
]);

interface Definition {
  readonly array: { readonly element: number } | null;
  readonly slice: { readonly element: number } | null;
  readonly struct: { readonly common: Field | null; readonly fields: readonly Field[] } | null;
  readonly map: { readonly key: number; readonly element: number } | null;
}

/** `value` is of the type {@link definitionType}. */
export function definedType(value: Json): WireType {
  const definition = value as unknown as Definition;
  if (Object.values(definition).filter(Boolean).length !== 1)
    throw new RangeError('a type must have one kind');
  const { array, slice, struct, map } = definition;
  if (struct) return { kind: 'struct', name: struct.common?.name ?? '', fields: struct.fields };
  if (map) return { kind: 'map', key: map.key, element: map.element };
  const list = array ?? slice;
  return list ? { kind: 'list', element: list.element } : { kind: 'marshaled' };
}

/** The value of an omitted field. A struct is only omitted if the field is a nil pointer. */
export function zeroOf({ kind }: WireType): Json {
  switch (kind) {
    case 'bool':
      return false;
    case 'int':
    case 'uint':
    case 'float':
      return 0;
    case 'bytes':
    case 'string':
      return '';
    case 'complex':
      return [0, 0];
    case 'list':
      return [];
    case 'map':
      return {};
    case 'interface':
    case 'marshaled':
    case 'struct':
      return null;
  }
}

// Protobuf's scalar types and enums, as JSON. Pure.

import type { Long, Reader } from 'protobufjs';
import type { Json } from '../../../../checkers/json.ts';
import { jsonFloat, jsonInteger } from '../rpc-values.ts';
import type { ScalarType } from './schema.ts';

export const wireTypes = { varint: 0, bits64: 1, delimited: 2, bits32: 5 };
const { varint, bits64, delimited, bits32 } = wireTypes;

function scalar(wireType: number, zero: Json, read: ScalarType['read']): ScalarType {
  return { kind: 'scalar', wireType, zero, read };
}

function jsonLong({ low, high, unsigned }: Long): Json {
  if (high === 0) return low >>> 0;
  return jsonInteger((BigInt(unsigned ? high >>> 0 : high) << 32n) + BigInt(low >>> 0));
}

/** A reader that was made from a buffer returns views of it. */
export function takeDelimited(reader: Reader): Buffer {
  return reader.bytes() as Buffer;
}

export const scalarTypes: ReadonlyMap<string, ScalarType> = new Map([
  ['bool', scalar(varint, false, (reader) => reader.bool())],
  ['int32', scalar(varint, 0, (reader) => reader.int32())],
  ['uint32', scalar(varint, 0, (reader) => reader.uint32())],
  ['sint32', scalar(varint, 0, (reader) => reader.sint32())],
  ['int64', scalar(varint, 0, (reader) => jsonLong(reader.int64()))],
  ['uint64', scalar(varint, 0, (reader) => jsonLong(reader.uint64()))],
  ['sint64', scalar(varint, 0, (reader) => jsonLong(reader.sint64()))],
  ['fixed32', scalar(bits32, 0, (reader) => reader.fixed32())],
  ['sfixed32', scalar(bits32, 0, (reader) => reader.sfixed32())],
  ['float', scalar(bits32, 0, (reader) => jsonFloat(reader.float()))],
  ['fixed64', scalar(bits64, 0, (reader) => jsonLong(reader.fixed64()))],
  ['sfixed64', scalar(bits64, 0, (reader) => jsonLong(reader.sfixed64()))],
  ['double', scalar(bits64, 0, (reader) => jsonFloat(reader.double()))],
  ['string', scalar(delimited, '', (reader) => takeDelimited(reader).toString())],
  ['bytes', scalar(delimited, '', (reader) => takeDelimited(reader).toString('base64'))],
]);

/** A number has the first of its names, and stays a number if it has none. */
export function enumType(values: Readonly<Record<string, number>>): ScalarType {
  const names = new Map(
    Object.entries(values)
      .reverse()
      .map(([name, number]) => [number, name]),
  );
  return scalar(varint, Object.keys(values)[0] ?? 0, (reader) => {
    const number = reader.int32();
    return names.get(number) ?? number;
  });
}

/** The value of proto2's `[default = …]`, as it would be read from the wire. */
export function declaredDefault(typeName: string, value: string | number | boolean): Json {
  if (typeName === 'bytes') return Buffer.from(String(value)).toString('base64');
  if (typeof value !== 'number') return value;
  return jsonFloat(typeName === 'float' ? Math.fround(value) : value);
}

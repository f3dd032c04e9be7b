// What the `.proto` files say about a method, with all names resolved.

import type { Reader } from 'protobufjs';
import type { Json } from '../../../../checkers/json.ts';
import type { Obstacle } from '../../payload.ts';
import type { Side } from '../../protocol.ts';

/** What each side sends. */
export type Method = Readonly<Record<Side, { readonly type: MessageType; readonly isStream: boolean }>>;

export interface MessageType {
  readonly kind: 'message';
  readonly name: string;
  readonly fields: ReadonlyMap<number, Field>;
  /** The first and last field numbers of each range that is left to extensions. */
  readonly extensions: readonly (readonly number[])[];
}

export interface ScalarType {
  readonly kind: 'scalar';
  readonly wireType: number;
  readonly zero: Json;
  read(reader: Reader): Json;
}

/** Its file was not found, which matters only once a message has such a field. */
export interface MissingType {
  readonly kind: 'missing';
  readonly obstacle: Obstacle;
}

export type FieldType = MessageType | ScalarType | MissingType;

export interface Field {
  readonly name: string;
  /** A map's type is a message with the fields `key` and `value`. */
  readonly type: FieldType;
  readonly shape: 'single' | 'list' | 'map';
  /** The value of a single field that is not sent. The members of a `oneof`, and proto3's optional fields, have none. */
  readonly defaultValue: Json | undefined;
}

export function schemaObstacle(seen: string): Obstacle {
  return { seen, remedy: "name the .proto files that the nodes were built from in the adapter's protoFiles" };
}

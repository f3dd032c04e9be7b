// Decodes a protobuf message to JSON. The library's own decoder skips fields that do not fit, so with an outdated `.proto` file it
// would report zeros that no node has sent.

import type { Reader } from 'protobufjs';
import type { Json } from '../../../../checkers/json.ts';
import { library } from '../../libraries.ts';
import { maxNesting, tooDeep, UnreadableError } from '../../payload.ts';
import { SizeBudget, sortedObject } from '../rpc-values.ts';
import { takeDelimited, wireTypes } from './scalars.ts';
import { type Field, type MessageType, schemaObstacle } from './schema.ts';

/** Throws only an UnreadableError. */
export function decodeProtobuf(bytes: Buffer, type: MessageType): Json {
  try {
    return decodeMessage(bytes, type, new SizeBudget(), 1);
  } catch (error) {
    if (error instanceof UnreadableError) throw error;
    throw new UnreadableError(schemaObstacle(`gRPC messages that do not fit the type ${type.name}`));
  }
}

/** The values that were sent for one field. Those of a message type are still bytes. */
type Sent = (Json | Buffer)[];

function decodeMessage(
  bytes: Buffer,
  type: MessageType,
  budget: SizeBudget,
  depth: number,
): Record<string, Json> {
  if (depth > maxNesting) throw new UnreadableError(tooDeep);
  const sent = readFields(readerOf(bytes), type, budget);
  const members: [string, Json][] = [];
  for (const field of type.fields.values()) {
    budget.spend(field.name.length);
    const decode = field.shape === 'single' ? decodeSingle : decodeRepeated;
    const value = decode(sent.get(field) ?? [], field, budget, depth + 1);
    if (value !== undefined) members.push([field.name, value]);
  }
  return Object.fromEntries(members);
}

/** If a field is sent twice, the last scalar wins, and messages are merged. */
function decodeSingle(
  sent: Sent,
  { type, defaultValue }: Field,
  budget: SizeBudget,
  depth: number,
): Json | undefined {
  if (sent.length === 0) return defaultValue;
  if (type.kind !== 'message') return sent.at(-1) as Json;
  const bytes = sent.length === 1 ? (sent[0] as Buffer) : Buffer.concat(sent as Buffer[]);
  if (sent.length > 1) budget.spend(bytes.length);
  const message = decodeMessage(bytes, type, budget, depth);
  if (bytes.length > 0) return message;
  // A node may pass on an absent command as an empty one. The name of an enum's default would then change the entry's hash.
  return Object.fromEntries(
    Object.entries(message).filter(([, value]) => !value || typeof value === 'object'),
  );
}

function decodeRepeated(sent: Sent, { type, shape }: Field, budget: SizeBudget, depth: number): Json {
  if (type.kind !== 'message') return sent as Json[];
  const items = (sent as Buffer[]).map((bytes) => decodeMessage(bytes, type, budget, depth));
  if (shape === 'list') return items;
  return sortedObject(
    new Map(
      items.map(({ key, value = null }) => [typeof key === 'string' ? key : JSON.stringify(key), value]),
    ),
  );
}

function readFields(reader: Reader, type: MessageType, budget: SizeBudget): ReadonlyMap<Field, Sent> {
  const fields = new Map<Field, Sent>();
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    const [number, wireType] = [tag >>> 3, tag & 7];
    const field = type.fields.get(number);
    if (field === undefined) {
      const isExtension = type.extensions.some(([first = 0, last = 0]) => first <= number && number <= last);
      if (!isExtension) throw new RangeError('a field is not defined');
      reader.skipType(wireType);
      continue;
    }
    const sent = fields.get(field) ?? [];
    fields.set(field, sent);
    readField(reader, wireType, field, sent, budget);
  }
  return fields;
}

/** What the view of an inner message's bytes takes in memory. */
const viewBytes = 64;

function readField(
  reader: Reader,
  wireType: number,
  { type, shape }: Field,
  sent: Sent,
  budget: SizeBudget,
): void {
  if (type.kind === 'missing') throw new UnreadableError(type.obstacle);
  const isDelimited = wireType === wireTypes.delimited;
  if (type.kind === 'message' && isDelimited) {
    budget.spend(viewBytes);
    sent.push(takeDelimited(reader));
  } else if (type.kind === 'scalar' && wireType === type.wireType) {
    budget.spend();
    sent.push(type.read(reader));
  } else if (type.kind === 'scalar' && shape === 'list' && isDelimited) {
    for (const packed = readerOf(takeDelimited(reader)); packed.pos < packed.len;) {
      budget.spend();
      sent.push(type.read(packed));
    }
  } else throw new RangeError('a field has another wire type');
}

function readerOf(bytes: Buffer): Reader {
  return library('protobuf').Reader.create(bytes);
}

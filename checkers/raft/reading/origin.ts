// Names the method that carried a message, without the keys and IDs that a path may hold.

import { isJsonObject, type Json } from '../../json.ts';
import { readLabel } from './labels.ts';
import { normalizedName, typeNames } from './members.ts';
import { identifier } from './unread.ts';

const maxSegments = 6;
/** A name has no digits, apart from a version. */
const name = /^[a-z_. -]{0,60}(?:v\d)?(?: reply)?$/i;
/** The rest of such a path is a key. */
const collection = /^(?:kvs?|keys?|get|put|set|delete)$/i;
/** The name of a method follows these, and a key may follow any other segment. */
const prefix =
  /^(?:\*?|v\d|_?(?:api|internal|cluster|consensus|peers?|nodes?|groups?|shards?))$|raft|rpc|vote$/i;

/** A store may have another word for a term, or omit the term from a vote or an acknowledgment that it sends by itself. */
export const raftWords =
  /term|epoch|ballot|vote|grant|elect|entries|replicat|heartbeat|snap|commit|match|(?<![a-z])ack/i;
export const positionWords = /index|idx|log|append/i;

/** An asterisk stands for each part that may be the store's data. */
export function labelPattern(label: string): string {
  const [path = '', query] = label.split('?', 2);
  const segments: string[] = [];
  for (const segment of path.split('/', maxSegments + 1)) {
    if (segments.length === maxSegments || collection.test(segments.at(-1) ?? ''))
      return `${segments.join('/')}/*`;
    const isMethod = segments.every((each) => prefix.test(each)) || suggestsRaft(segment);
    segments.push(isMethod && name.test(segment) ? segment : '*');
  }
  return segments.join('/') + (query === undefined ? '' : '?*');
}

function suggestsRaft(segment: string): boolean {
  const { kind, isNeutral } = readLabel(normalizedName(segment));
  return kind !== undefined || isNeutral || raftWords.test(segment) || positionWords.test(segment);
}

/** Its label and its type, such as `/rpc forward`. Empty if it has neither. */
export function methodOf(json: Json | undefined, label: string): string {
  const type = typeOf(json) ?? typeOf(isJsonObject(json) ? json['body'] : undefined) ?? '';
  return label === '' ? type : `${labelPattern(label)} ${type}`.trim();
}

function typeOf(json: Json | undefined): string | undefined {
  if (!isJsonObject(json)) return undefined;
  for (const member in json) {
    const value = json[member];
    if (typeof value === 'string' && typeNames.includes(normalizedName(member)) && identifier.test(value))
      return value;
  }
  return undefined;
}

// Names the method that carried a message, without the keys and IDs that a path may hold.

import { isJsonObject, type Json } from '../../json.ts';
import { normalizedName, typeNames } from './members.ts';
import { identifier } from './unread.ts';

const maxSegments = 6;
/** A name has no digits, apart from a version. */
const name = /^[a-z_. -]{0,60}(?:v\d)?(?: reply)?$/i;
/** The rest of such a path is a key. */
const collection = /^(?:kvs?|keys?|get|put|set|delete)$/i;

/** An asterisk stands for each part that may be the store's data. */
export function labelPattern(label: string): string {
  const [path = '', query] = label.split('?', 2);
  const segments: string[] = [];
  for (const segment of path.split('/', maxSegments + 1)) {
    if (segments.length === maxSegments || collection.test(segments.at(-1) ?? ''))
      return `${segments.join('/')}/*`;
    segments.push(name.test(segment) ? segment : '*');
  }
  return segments.join('/') + (query === undefined ? '' : '?*');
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

// Recognizes gob, which has no magic number, by the structure of its first block. Pure.

import { Cursor, TruncatedError } from './cursor.ts';
import { builtInTypes, definitionType, minUserId } from './wire-types.ts';

export function beginsGob(first: Buffer): boolean | undefined {
  try {
    return beginsBlock(new Cursor(first));
  } catch (error) {
    // What looks like the start of a long number may be a whole JSON message.
    return error instanceof TruncatedError && !first.includes('{"') ? undefined : false;
  }
}

/** A type's ID, a zero and a value. */
const minBlockBytes = 3;

function beginsBlock(cursor: Cursor): boolean {
  const size = cursor.count();
  if (size < minBlockBytes) return false;
  const leftAfterBlock = cursor.left - size;
  const id = Number(cursor.signed());
  if (id < 0) return -id >= minUserId && beginsDefinition(cursor);

  const kind = builtInTypes.get(id)?.kind;
  if (kind === undefined || cursor.count() !== 0) return false;
  // The same three bytes may be a type and a length before JSON.
  if (size === minBlockBytes && cursor.peekRest().startsWith('{')) return false;
  const number = cursor.count();
  const restBytes = cursor.left - leftAfterBlock;
  // The number is the length of a type's name.
  if (kind === 'interface') return number > 0 && number < restBytes;
  if (restBytes !== (kind === 'string' || kind === 'bytes' ? number : 0)) return false;
  // A block that holds a zero is also a little-endian length, so the next one decides.
  return number > 0 || beginsBlock(cursor);
}

/** Three field numbers follow: the kind of type, the part that all kinds share, and its name or ID. */
function beginsDefinition(cursor: Cursor): boolean {
  return [definitionType.fields.length, 1, 2].every((max) => {
    const number = cursor.count();
    return number >= 1 && number <= max;
  });
}

// Recognizes gob, which has no magic number, by the structure of its first block. Pure.

import { Cursor, numberSize, TruncatedError } from './cursor.ts';
import { builtInTypes, definitionType, minUserId } from './wire-types.ts';

/** Enough for the length of any block that can be read. */
const maxLengthBytes = 4;

export function beginsGob(first: Buffer): boolean | undefined {
  if (numberSize(first[0] ?? 0) > maxLengthBytes) return false;
  try {
    return beginsBlock(new Cursor(first));
  } catch (error) {
    return error instanceof TruncatedError ? undefined : false;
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

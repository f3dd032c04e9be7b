// The bytes around a JSON object, without those that only delimit it. What remains may name its type. Pure.

/** The texts are Latin-1, and `size` is the object's length. */
export function framingOf(before: string, size: number, after: string): readonly string[] {
  return [withoutLength(before, size), after.replace(/(?:\r?\n|\0)$/, '')];
}

/** The end of the previous object's line is not part of this one's framing. */
export function withoutTerminator(between: string): string {
  return between.replace(/^(?:\r?\n|\0$)/, '');
}

/** A length is decimal or binary, and may count a type byte, a newline or the prefix itself. */
function withoutLength(prefix: string, size: number): string {
  if (prefix === '') return prefix;
  const spellings = [size, size + 1, size + prefix.length].flatMap((length) => [
    String(length),
    String.fromCharCode(length % 256),
  ]);
  const found = spellings.find((spelling) => prefix.includes(spelling));
  return found === undefined ? prefix : prefix.replace(found, '<length>');
}

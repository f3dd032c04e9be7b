// Finds where the items of a JSON text begin and end, without parsing them.

/** Skips white space, and any commas after an item: missing and extra commas are accepted. */
export function nextItem(text: string, from: number, isAfterItem: boolean): number {
  const blanks = isAfterItem ? ' \t\r\n,' : ' \t\r\n';
  let at = from;
  while (at < text.length && blanks.includes(text.charAt(at))) at++;
  return at;
}

/** Undefined if the text ends within the item. */
export function endOfItem(text: string, start: number): number | undefined {
  let depth = 0;
  for (let at = start; at < text.length; at++) {
    const character = text.charAt(at);
    if (character === '"') {
      for (at++; at < text.length && text.charAt(at) !== '"'; at++) if (text.charAt(at) === '\\') at++;
      if (at >= text.length) return undefined;
    } else if (character === '[' || character === '{') depth++;
    else if (character === ']' || character === '}') {
      if (depth === 0) return at;
      if (--depth === 0) return at + 1;
    } else if (depth === 0 && (character === ',' || character === '\n')) return at;
  }
  return depth === 0 ? text.length : undefined;
}

export interface MemberSpan {
  /** As it is written, without its quotes. */
  readonly name: string;
  /** The bounds of its value. */
  readonly start: number;
  readonly end: number;
}

/** The members of the object that begins at `start`, up to the first that is malformed. */
export function* memberSpans(text: string, start: number): Generator<MemberSpan> {
  const label = /"((?:[^"\\]|\\.)*)"\s*:\s*/y;
  for (let at = nextItem(text, start + 1, false); ;) {
    label.lastIndex = at;
    const name = label.exec(text)?.[1];
    const end = name === undefined ? undefined : endOfItem(text, label.lastIndex);
    if (name === undefined || end === undefined) return;
    yield { name, start: label.lastIndex, end };
    at = nextItem(text, end, true);
  }
}

// References to operations inside a text. They work like links: reports renumber them, draw the operations, and link them to the
// timeline. Only this file knows how one is spelled, so the text around it is free.

const noun = 'operation';

/** A reference may begin a sentence. Quoted strings are values from the history, and are skipped whatever they contain. */
const pattern = new RegExp(String.raw`"(?:[^"\\]|\\.)*"|(?<=\b${noun} |\b${noun}s (?:\d+, )*)(\d+)\b`, 'giu');

export function operationRef(id: number): string {
  return `${noun} ${id}`;
}

/** `operations 26, 28`. */
export function operationRefs(ids: readonly number[]): string {
  return `${noun}${ids.length === 1 ? '' : 's'} ${ids.join(', ')}`;
}

/** The text in pieces, in which the id of each reference is a number. */
export function splitAtReferences(text: string): readonly (string | number)[] {
  const pieces: (string | number)[] = [];
  let end = 0;
  for (const { 1: digits, index } of text.matchAll(pattern)) {
    if (digits === undefined) continue;
    pieces.push(text.slice(end, index), Number(digits));
    end = index + digits.length;
  }
  return [...pieces, text.slice(end)];
}

export function referencedIds(text: string): readonly number[] {
  return splitAtReferences(text).filter((piece) => typeof piece === 'number');
}

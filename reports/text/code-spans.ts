// Finds the names of fields and commands that a sentence has in backticks, for the formats that can show code.

/** It has no character that is special in a table or in markup, so recorded text with backticks can at most change its font. */
const codeSpan = /(?<=^|[\s(])`([\w.-][\w .:/=()'-]{0,79})`(?=$|[\s.,;:)])/;

/** Converts the words and the code, and joins the results. */
export function withCodeSpans(
  text: string,
  words: (text: string) => string,
  code: (text: string) => string,
): string {
  return text
    .split(codeSpan)
    .map((piece, i) => (i % 2 === 0 ? words(piece) : code(piece)))
    .join('');
}

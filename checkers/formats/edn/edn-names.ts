// The syntax of EDN keywords and symbols.

const nameCharacter = String.raw`[^\s\p{Cc}\p{Cs},()[\]{}"\\;@^\x60~]`;
const keywordPattern = new RegExp(`^:(?!:)${nameCharacter}*(?![:/])${nameCharacter}$`, 'u');
const symbolPattern = new RegExp(
  `^(?![:#'0-9]|[+-][0-9])(?:/|${nameCharacter}*(?![:/])${nameCharacter}(?://)?)$`,
  'u',
);

/** Whether the text, including its colon, is a valid keyword. */
export function isKeywordText(text: string): boolean {
  return text.startsWith(':') && keywordPattern.test(text);
}

export function isSymbolText(text: string): boolean {
  return symbolPattern.test(text);
}

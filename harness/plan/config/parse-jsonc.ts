// Parses JSON that people type, which may have comments and trailing commas.

import { getNodeValue, type Node, type ParseError, parseTree, printParseErrorCode } from 'jsonc-parser';
import { quoted } from '../../../checkers/json-errors.ts';
import { UsageError } from '../../core/errors.ts';

const expectations: Readonly<Record<ReturnType<typeof printParseErrorCode>, string>> = {
  InvalidSymbol: 'text in straight double quotes, a number, true, false, null, or a comment after //',
  InvalidNumberFormat: 'a number',
  PropertyNameExpected: 'a name in double quotes',
  ValueExpected: 'a value',
  ColonExpected: 'a colon',
  CommaExpected: 'a comma before it',
  CloseBraceExpected: '"}"',
  CloseBracketExpected: '"]"',
  EndOfFileExpected: 'nothing after the first value',
  InvalidCommentToken: 'a comment after //',
  UnexpectedEndOfComment: '"*/" at the end of the comment',
  UnexpectedEndOfString: 'a closing quote on the same line',
  UnexpectedEndOfNumber: 'more digits',
  InvalidUnicode: String.raw`four hexadecimal digits after \u, or \\ for a backslash`,
  InvalidEscapeCharacter: String.raw`\\ for a backslash`,
  InvalidCharacter: String.raw`an escape such as \t in place of a control character`,
  '<unknown ParseErrorCode>': 'JSON',
};

/** Throws UsageError that names `place` and the line. */
export function parseJsonc(text: string, place: string): unknown {
  const errors: ParseError[] = [];
  const tree = parseTree(text, errors, { allowTrailingComma: true });
  const [error] = errors;
  if (error !== undefined) {
    const { offset, length } = error;
    const found = length === 0 ? 'the end' : quoted(text.slice(offset, offset + length));
    const expected = expectations[printParseErrorCode(error.error)];
    throw new UsageError(
      `${place}: is not JSON: line ${lineAt(text, offset)}: found ${found}; expected ${expected}`,
    );
  }
  const repeated = findRepeatedName(tree as Node);
  if (repeated !== undefined)
    throw new UsageError(
      `${place}: line ${lineAt(text, repeated.offset)}: ${quoted(repeated.value)} appears twice in one object; remove or rename one`,
    );
  // The parser's objects have no prototype, and their copies have the usual one.
  return structuredClone(getNodeValue(tree as Node));
}

/** The later field would replace the earlier one in silence. */
function findRepeatedName({ type, children = [] }: Node): Node | undefined {
  const names = new Set<unknown>();
  for (const child of children) {
    const name = type === 'object' ? child.children?.[0] : undefined;
    if (name !== undefined && names.has(name.value)) return name;
    names.add(name?.value);
    const inner = findRepeatedName(child);
    if (inner !== undefined) return inner;
  }
  return undefined;
}

function lineAt(text: string, offset: number): number {
  return text.slice(0, offset).split(/\r\n?|\n/).length;
}

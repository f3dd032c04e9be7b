// Markdown for CI job summaries. Recorded text never becomes markup.

import { withCodeSpans } from '../text/code-spans.ts';
import { safeLine, shortened } from '../text/safe-text.ts';

const maxCharacters = 60_000;

export const verdictIcons = {
  valid: '✅',
  violation: '❌',
  unknown: '❔',
  'harness-failure': '⚠️',
  interrupted: '⏹️',
} as const;

/** Keeps complete parts up to the limit. A character of the string has at most three bytes in UTF-8, so the file stays below 200 kB. */
export function fittingMarkdown(parts: readonly string[]): string {
  const kept: string[] = [];
  let length = 0;
  for (const part of parts) {
    length += part.length + 2;
    if (length > maxCharacters) {
      kept.push('The rest is too long for this page; see report.html.');
      break;
    }
    kept.push(part);
  }
  return `${kept.join('\n\n')}\n`;
}

/** Escapes text for one line, whose only markup is the names in backticks. */
export function escapedMarkdown(text: string): string {
  return withCodeSpans(safeLine(text), escapedWords, inCode);
}

function escapedWords(text: string): string {
  return text
    .replace(/[&<>]/g, (character) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;' })[character] ?? '')
    .replace(/[\\`*_[\]|~#$]/g, '\\$&');
}

/** A code block whose fence has more backticks than any run of them in the lines. */
export function codeBlock(lines: readonly string[]): string {
  const fence = '`'.repeat(Math.max(3, longestBackticks(lines.join('\n')) + 1));
  return [fence, ...lines, fence].join('\n');
}

/** Inline code, delimited by more backticks than the text contains. Not for a table cell, which a bar in the code would end. */
export function inCode(text: string): string {
  const line = safeLine(shortened(text, 2_000));
  const longest = longestBackticks(line);
  const fence = '`'.repeat(longest + 1);
  return longest === 0 ? `${fence}${line}${fence}` : `${fence} ${line} ${fence}`;
}

function longestBackticks(text: string): number {
  return Math.max(0, ...[...text.matchAll(/`+/g)].map((run) => run[0].length));
}

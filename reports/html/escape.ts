// The only way to convert text to markup. `html` escapes every value that is not already Html, in content and in quoted
// attributes, so input from users, stores or nodes cannot become markup.

import { withCodeSpans } from '../text/code-spans.ts';
import { withNpx } from '../text/npx-commands.ts';
import { safeText } from '../text/safe-text.ts';

/** Markup that is known to be safe. Only `html`, `prose` and similar functions create it. */
export class Html {
  readonly markup: string;
  constructor(markup: string) {
    this.markup = markup;
  }
}

export type Content = Html | string | number | undefined | readonly Content[];

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

export function escaped(text: string): string {
  return safeText(text).replace(/[&<>"']/g, (character) => entities[character] ?? '');
}

export function html(strings: TemplateStringsArray, ...contents: readonly Content[]): Html {
  let markup = strings[0] ?? '';
  for (let i = 0; i < contents.length; i++) markup += markupOf(contents[i]) + (strings[i + 1] ?? '');
  return new Html(markup);
}

function markupOf(content: Content): string {
  if (content === undefined) return '';
  if (content instanceof Html) return content.markup;
  if (typeof content === 'number') return String(content);
  if (typeof content === 'string') return escaped(content);
  return content.map(markupOf).join('');
}

const rightToLeft = String.raw`[\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Syriac}\p{Script=Thaana}\p{Script=Nko}]`;
const rightToLeftRun = new RegExp(`${rightToLeft}(?:[^"<>&]*${rightToLeft})?\\p{Mark}*`, 'gu');

/** Text with its names in backticks as code, and with isolated right-to-left runs, so that they do not reorder the text around them. */
export function prose(text: string): Html {
  const words = (piece: string): string =>
    escaped(piece).replace(rightToLeftRun, (run) => `<bdi>${run}</bdi>`);
  return new Html(withCodeSpans(text, words, (piece) => code(piece).markup));
}

/** Formats prose for an SVG `text` element. */
export function svgProse(text: string): Html {
  return new Html(
    escaped(text).replace(rightToLeftRun, (run) => `<tspan unicode-bidi="isolate">${run}</tspan>`),
  );
}

/** A command to copy. Its lines break only between words, never within an option. */
export function commandBlock(text: string): Html {
  const words = safeText(withNpx(text)).split(' ');
  return html`<pre class="command"><bdi>${words.map((word, i) => html`${i === 0 ? '' : ' '}<span>${word}</span>`)}</bdi></pre>`;
}

/** An external value, name or message, marked as code. */
export function code(text: string): Html {
  return html`<code><bdi>${text}</bdi></code>`;
}

import { type Content, type Html, html } from './escape.ts';

/** Content that opens with a click, and is always open in print. */
export function folded(summary: Content, content: Html, open = false): Html {
  return html`<details${open ? html` open` : undefined}><summary>${summary}</summary>
${content}</details>`;
}

import { type Content, type Html, html } from './escape.ts';

/** Content that opens with a click. While it is collapsed, print has its summary and says so. */
export function folded(summary: Content, content: Html, open = false): Html {
  return html`<details${open ? html` open` : undefined}><summary>${summary}</summary>
${content}</details>`;
}

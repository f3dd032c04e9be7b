// A section of the page. If its rendering throws, a note replaces it, and the rest of the page is not affected.

import { code, type Html, html } from './escape.ts';

export interface Section {
  /** The fragment in the page's address: `#faults`. */
  readonly id: string;
  readonly title: string;
  /** Undefined if there is nothing to show: the section is then omitted. */
  readonly body: () => Html | undefined;
  /** Closed until the reader opens it. */
  readonly isFolded?: boolean;
}

export function renderSection({ id, title, body, isFolded }: Section) {
  const content = guarded(body);
  if (content === undefined) return undefined;
  const heading = html`<h2 id="${id}-title">${isFolded ? title : html`<a href="#${id}">${title}</a>`}</h2>`;
  const markup = html`<section id="${id}" aria-labelledby="${id}-title">
${
  isFolded
    ? html`<details class="part"><summary>${heading}</summary>
${content}
</details>`
    : html`${heading}
${content}`
}
</section>
`;
  return { id, title, markup };
}

/** The result of `body`, or a note with the error if it throws. */
export function guarded(body: () => Html | undefined): Html | undefined {
  try {
    return body();
  } catch (error) {
    return html`<p class="note broken"><strong>This part of the report is missing</strong> because of an error: ${code(String(error).slice(0, 500))}. The verdict does not depend on it.</p>`;
  }
}

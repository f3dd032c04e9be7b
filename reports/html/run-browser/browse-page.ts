// The template of the pages of `faultline serve`.

import { type Html, html } from '../escape.ts';
import { wholePage } from '../page.ts';

const browseStyle = `.filters{display:flex;flex-wrap:wrap;gap:8px 12px;align-items:end;margin:0 0 12px}
.filters label{display:grid;font-size:12.5px;color:var(--muted)}
.filters input,.filters select{font:inherit;color:var(--text);background:var(--surface);border:1px solid var(--border);border-radius:7px;padding:4px 8px;height:32px;box-sizing:border-box}
.filters button{height:32px;padding:0 12px}
.crumbs{margin:6px 0 16px}
main>h1{margin-bottom:14px}
main>h1:has(+.crumbs){margin-bottom:0}
td small{font-size:12.5px;line-height:1.45;display:inline-block}
td .claim{display:block;font-weight:600}
td small.story{display:block}
.live{margin:10px 0 16px}
td form{margin:0}
.live{font-size:20px;line-height:1.4;font-weight:650;font-variant-numeric:tabular-nums;overflow-wrap:anywhere}
.rates{display:block;width:100%;height:110px}
`;

export interface PageParts {
  readonly title: string;
  readonly body: Html;
  readonly script?: string;
}

export function browsePage({ title, body, script }: PageParts): string {
  const content = html`<main>
<h1>${title}</h1>
${body}
</main>`;
  const added = script === undefined ? undefined : { text: script, markup: `<script>${script}</script>` };
  return wholePage({ title, addedStyle: browseStyle, isServed: true }, content, added);
}

/** The URL path of a run's directory. `id` is its path below the results. */
export function runPath(id: string): string {
  return `/runs/${id.split('/').map(encodeURIComponent).join('/')}/`;
}

// The page with the files of a run.

import { countText } from '../../text/safe-text.ts';
import { html } from '../escape.ts';
import { numbers, table } from '../table.ts';
import { browsePage } from './browse-page.ts';

export interface FoundFile {
  /** The path relative to the run directory, with slashes. */
  readonly path: string;
  readonly bytes: number;
}

export function directoryPage(id: string, files: readonly FoundFile[]): string {
  const href = (path: string): string => path.split('/').map(encodeURIComponent).join('/');
  const body = html`<p class="crumbs"><a href="/">All runs</a></p>
<p>${files.some(({ path }) => path === 'report.html') ? html`<a href="report.html">Report</a> · ` : undefined}<a href="live">Live view</a> · <a href="run.zip">All files (zip)</a></p>
<section>
${table(
  'Files',
  ['File', ...numbers('Bytes')],
  files.map(({ path, bytes }) => [html`<a href="${href(path)}">${path}</a>`, countText(bytes)]),
  { captioned: false, narrow: true },
)}
</section>`;
  return browsePage({ title: id, body });
}

// The page with the files of a run, or of a result that holds many runs.

import { countText } from '../../text/safe-text.ts';
import { html, prose } from '../escape.ts';
import { numbers, table } from '../table.ts';
import { browsePage } from './browse-page.ts';

export interface FoundFile {
  /** The path relative to the run directory, with slashes. */
  readonly path: string;
  readonly bytes: number;
}

export function directoryPage(id: string, files: readonly FoundFile[]): string {
  const paths = new Set(files.map(({ path }) => path));
  const runs = runsAmong(paths);
  const unfinished = runs.filter((run) => run !== '' && !paths.has(`${run}results.json`));
  const links = [
    ...(paths.has('report.html') ? [html`<a href="report.html">Report</a> · `] : []),
    ...(runs.includes('') ? [html`<a href="live">Live view</a> · `] : []),
    html`<a href="run.zip">All files (zip)</a>`,
  ];
  const body = html`<p class="crumbs"><a href="/">All runs</a></p>
<p>${links}</p>
${unfinished.map((run) => html`<p><a href="${addressOf(run)}live">Live view of ${prose(run.slice(0, -1))}</a></p>`)}
<section>
${table(
  'Files',
  ['File', ...numbers('Bytes')],
  files.map(({ path, bytes }) => [html`<a href="${addressOf(path)}">${path}</a>`, countText(bytes)]),
  { captioned: false, narrow: true },
)}
</section>`;
  return browsePage({ title: id, body });
}

/** What the paths of each run's files begin with: empty, or a directory with its slash. */
function runsAmong(paths: ReadonlySet<string>): readonly string[] {
  return [...paths].flatMap((path) => /^((?:.*\/)?)run\.json$/.exec(path)?.[1] ?? []);
}

function addressOf(path: string): string {
  return path.split('/').map(encodeURIComponent).join('/');
}

// The script of the pages, which the build bundles from client/, and the operations that it draws.

import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { scriptPath } from '../../harness/core/process/script-path.ts';
import { packPage } from '../timeline/packed-page.ts';
import type { RunView } from './run-view.ts';

export interface PageScript {
  readonly markup: string;
  /** The text that the page's content security policy allows. */
  readonly text: string;
}

/** Undefined if the script was not built: then only the copy buttons and the movable timeline of a run are missing. */
export function pageScript(view?: RunView): PageScript | undefined {
  try {
    const text = readFileSync(scriptPath('reports/client.ts'), 'utf8');
    // Higher levels take three times as long for a page that is a tenth smaller.
    const dataOf = (run: RunView): string =>
      gzipSync(packPage({ ...run.operations.data, pictures: run.timePictures }), { level: 2 }).toString(
        'base64',
      );
    const operations =
      view === undefined || view.facts.operations === 0
        ? ''
        : `<script type="application/octet-stream" id="operations-data">${dataOf(view)}</script>\n`;
    return { markup: `${operations}<script>${text}</script>`, text };
  } catch {
    return undefined;
  }
}

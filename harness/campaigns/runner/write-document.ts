// Writes the reports of a gate or a campaign to its directory.

import { join } from 'node:path';
import type { Document } from '../../../reports/document/document.ts';
import { markdownText } from '../../../reports/document/markdown.ts';
import { pageText } from '../../../reports/document/page.ts';
import { junitText } from '../../../reports/document/plain-text.ts';
import { writeAtomically } from '../../core/write-atomically.ts';
import { parentPageOf } from '../../run-directory/parent-page.ts';

const renderers = { 'junit.xml': junitText, 'summary.md': markdownText };

/** Synchronous, so that it also works after a second Ctrl-C. */
export function writeDocument(document: Document): void {
  writePage(document);
  for (const [file, render] of Object.entries(renderers))
    writeAtomically(join(document.directory, file), render(document));
}

/** Leaves the files that a CI server may already have read as they are. */
export function writePage(document: Document): void {
  const { directory } = document;
  writeAtomically(join(directory, 'report.html'), pageText(document, parentPageOf(directory)));
}

// The reports of a gate, one function for each format.

import type { Document } from '../../../../reports/document/document.ts';
import { markdownText } from '../../../../reports/document/markdown.ts';
import { pageText } from '../../../../reports/document/page.ts';
import { junitText, terminalText } from '../../../../reports/document/plain-text.ts';
import type { GateVerdict } from '../conclude-gate.ts';
import { gateDocument } from './gate-document.ts';

const format =
  (render: (document: Document) => string) =>
  (verdict: GateVerdict, directory = '.'): string =>
    render(gateDocument(verdict, directory));

export const gateText = format(terminalText);
export const gateSummary = format(markdownText);
export const gateJunit = format(junitText);
export const gatePage = format(pageText);

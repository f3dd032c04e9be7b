// The reports of a campaign, one function for each format.

import type { Document } from '../../../../reports/document/document.ts';
import { markdownText } from '../../../../reports/document/markdown.ts';
import { pageText } from '../../../../reports/document/page.ts';
import { junitText, terminalText } from '../../../../reports/document/plain-text.ts';
import type { Campaign } from '../campaign.ts';
import { campaignDocument } from './campaign-document.ts';

const format =
  (render: (document: Document) => string) =>
  (campaign: Campaign, directory = '.'): string =>
    render(campaignDocument(campaign, directory));

export const campaignText = format(terminalText);
export const campaignSummary = format(markdownText);
export const campaignJunit = format(junitText);
export const campaignPage = format(pageText);

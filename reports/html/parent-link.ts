// The link from a page back to the gate, the campaign or the run that it belongs to.

import type { ParentPage } from '../../harness/run-directory/parent-page.ts';
import { type Html, html } from './escape.ts';
import { reportAddress } from './page.ts';

const labels: Readonly<Record<ParentPage['kind'], string>> = {
  gate: 'the gate',
  repetition: 'the repeated test',
  campaign: 'the campaign',
  scorecard: 'the scorecard',
  'tested-run': 'the run with faults',
  'original-run': 'the original run',
};

/** It begins the first line of a banner. */
export function parentLink(parent: ParentPage | undefined): Html | undefined {
  return (
    parent && html`<a rel="up" href="${reportAddress(parent.path)}">Back to ${labels[parent.kind]}</a> · `
  );
}

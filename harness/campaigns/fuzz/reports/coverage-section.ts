// The section of a campaign's page that lists, by package or file, the store's functions that no trial entered.

import { code, type Html, html, prose } from '../../../../reports/html/escape.ts';
import { folded } from '../../../../reports/html/folded.ts';
import { asSentence } from '../../../../reports/model/describe-violation.ts';
import { shortened } from '../../../../reports/text/safe-text.ts';
import type { Campaign } from '../campaign.ts';
import type { ExecutableCoverage, FunctionGroup } from '../coverage/function-coverage.ts';
import { coverageSentence, enteredText, splitGroups } from './coverage-facts.ts';

export const coverageStyle = `.functions details{margin:2px 0}
.functions summary,.functions p{overflow-wrap:anywhere}
.functions summary small{color:var(--muted)}
.functions details details{margin-left:18px}
.functions details p{margin:4px 0 10px 18px;font-size:14px}
`;

const maxNames = 500;

/** Undefined if the campaign did not measure coverage. */
export function coverageSection({ functions = [] }: Campaign): Html | undefined {
  if (functions.length === 0) return undefined;
  const caveat = functions.some(({ groups }) => groups.length > 0)
    ? html`<p class="quiet">No verdict covers code that never ran. An entered function may have returned early, and one that is listed as never entered may have run inlined. Shared libraries are not measured.</p>`
    : undefined;
  return html`<div class="functions">${caveat}${functions.map(executableList)}</div>`;
}

function executableList(executable: ExecutableCoverage): Html {
  const { own, dependencies } = splitGroups(executable);
  const ran = own.filter(({ entered }) => entered.length > 0);
  const neverRan = own.filter(({ entered }) => entered.length === 0);
  const more = (title: string, groups: readonly FunctionGroup[]): Html | undefined =>
    groups.length === 0
      ? undefined
      : folded(
          html`${title} <small>${enteredText(groups)} entered</small>`,
          html`${groups.map(groupDetails)}`,
        );
  return html`<p><strong>${prose(asSentence(coverageSentence(executable)))}</strong></p>
${ran.map(groupDetails)}${more('Packages and files that never ran', neverRan)}${more('Dependencies', dependencies)}`;
}

function groupDetails(group: FunctionGroup): Html {
  const { name, missed } = group;
  const shown = missed.slice(0, maxNames).map((each) => shortened(each, 120));
  const rest = missed.length > maxNames ? `, and ${missed.length - maxNames} more in campaign.json` : '';
  return folded(
    html`${code(shortened(name, 200))} <small>${enteredText([group])} entered</small>`,
    missed.length === 0
      ? html`<p>All were entered.</p>`
      : html`<p>Never entered: ${shown.join(', ')}${rest}</p>`,
  );
}

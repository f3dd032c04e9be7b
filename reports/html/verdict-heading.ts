// The icon, the name and the sentence of a verdict at the top of a page.

import type { Conclusion } from '../../checkers/checklist.ts';
import type { Counterexample } from '../../checkers/counterexample.ts';
import type { VerdictSentence } from '../../harness/api/run.ts';
import { type SentenceParts, sentenceParts } from '../model/verdict/sentence-parts.ts';
import { capitalized } from '../model/violation/describe-violation.ts';
import { type Html, html, prose } from './escape.ts';
import { conclusionLooks, icon } from './icons.ts';

export function verdictHeading(
  verdict: VerdictSentence & { readonly conclusion: Conclusion },
  counterexample?: Counterexample,
): Html {
  const { conclusion } = verdict;
  const parts = sentenceParts(verdict, { counterexample });
  return heading(conclusion, conclusion === 'unknown' ? inconclusive(parts) : headline(parts));
}

/** A headline above the reason for the verdict. It may begin with a name, so it is not capitalized. */
export function titledVerdict(conclusion: Conclusion, title: string, reason: string): Html {
  return heading(
    conclusion,
    html`<span class="claim">${prose(title)}</span>${hidden(': ')}${part('story', reason)}`,
  );
}

export function warningList(warnings: readonly string[]): Html | undefined {
  const items = warnings.map((text) => html`<li>${prose(text)}</li>`);
  return items.length === 0 ? undefined : html`<ul class="warnings" aria-label="Warnings">${items}</ul>`;
}

function heading(conclusion: Conclusion, content: Html): Html {
  const look = conclusionLooks[conclusion];
  return html`<div class="verdict">${icon(look, 52)}<div><p class="word">${look.word}</p>
<h1>${content}</h1></div></div>`;
}

/** The whole sentence with its claim emphasized. Parts that the banner shows elsewhere are visible only to screen readers. */
function headline({ word, claim, joint, story, circumstances }: SentenceParts): Html {
  return html`${hidden(word)}${part('claim', claim)}${story === '' ? undefined : html`${hidden(joint)}${part('story', story)}`}${hidden(circumstances)}`;
}

/** The reason is never the headline, because a clause such as "12 keys are linearizable" would read as a valid result. */
function inconclusive({ claim, joint, story, circumstances }: SentenceParts): Html {
  return html`${part('claim', 'Inconclusive')}${hidden(': ')}${part('story', claim + joint + story)}${hidden(circumstances)}`;
}

function part(role: 'claim' | 'story', text: string): Html {
  return html`<span class="${role}${capitalized(text) === text ? '' : ' capital'}">${prose(text)}</span>`;
}

function hidden(text: string): Html {
  return html`<span class="unseen">${text}</span>`;
}

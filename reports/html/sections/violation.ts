// The violations: each counterexample with its picture, the observations, and the reasons why they are impossible. The first
// one is open, and the others are folded.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import type { Operation } from '../../../checkers/history/operation.ts';
import {
  asSentence,
  counterexampleTitle,
  reductionText,
  type ViolationSection,
  violationSections,
  withoutShape,
} from '../../model/describe-violation.ts';
import { forbiddenLogExcerpts } from '../../model/forbidden-lines.ts';
import { invalidKeysWithoutCounterexample } from '../../model/key-verdicts.ts';
import { drawnOperations } from '../../model/mentioned-operations.ts';
import { operationNumber } from '../../model/operation-numbers.ts';
import { countText, plural, shortened } from '../../text/safe-text.ts';
import { shownViolation } from '../../violations/violation-kinds.ts';
import { type Html, html, prose } from '../escape.ts';
import { forEachScreen } from '../pictures/time-axis.ts';
import type { RunView } from '../run-view.ts';
import { guarded } from '../section.ts';
import { folded } from '../table.ts';

const shownInFull = 10;
const shownInOneLine = 50;
/** A picture with more operations than this is hard to read. */
const drawn = 24;

export function violation(view: RunView): Html | undefined {
  const found = view.run.result.counterexamples ?? [];
  const [first, ...others] = found.slice(0, shownInFull);
  if (first === undefined) {
    if (view.run.result.validity !== 'invalid') return undefined;
    return html`<p>${prose(shortened(view.run.result.summary, 2_000))}</p>
${logExcerpts(view)}
<p class="quiet">This check gives no counterexample; see <a href="#checks">Checks</a>.</p>`;
  }
  const more = found.slice(shownInFull);
  const otherKeys = invalidKeysWithoutCounterexample(view.run.result);
  return html`${logExcerpts(view)}
${first.evidence === undefined ? definition : undefined}
${guarded(() => firstArticle(first, view))}
${others.length === 0 ? undefined : html`<h3 class="further">${plural(found.length - 1, 'more violation')}</h3>`}
${others.map((each) => guarded(() => html`<article class="violation folded">${folded(inOneLine(each), explanation(each, view))}</article>`))}
${
  more.length === 0
    ? undefined
    : html`<ul>${more.slice(0, shownInOneLine).map((each) => html`<li>${inOneLine(each)}</li>`)}</ul>
${more.length > shownInOneLine ? html`<p class="quiet">${countText(more.length - shownInOneLine)} more are in results.json.</p>` : undefined}`
}
${otherKeys > 0 ? html`<p>${plural(otherKeys, 'more key')} ${otherKeys === 1 ? 'is' : 'are'} not linearizable either (not analysed further); see <a href="#keys">Keys</a>.</p>` : undefined}`;
}

const definition = html`<p>A store is <dfn>linearizable</dfn> if it behaves like a single copy of the data: each operation takes effect at one moment between its invocation and its completion. The results below cannot come from such a store.</p>`;

function inOneLine(found: Counterexample): Html {
  return html`<strong>${prose(counterexampleTitle(found))}</strong>: ${prose(asSentence(shortened(withoutShape(found), 500)))}`;
}

function logExcerpts({ run }: RunView): Html[] {
  return forbiddenLogExcerpts(run.result).map(
    ({ place, lines }) => html`<h3>Log of ${prose(place)}</h3>
<pre tabindex="0"><bdi>${lines.map((line) => shortened(line, 500)).join('\n')}</bdi></pre>`,
  );
}

/** Shows the sentence only if the banner does not have it. */
function firstArticle(found: Counterexample, view: RunView): Html {
  const isInBanner = view.run.verdict.sentence.includes(found.sentence);
  return html`<article class="violation">
<h3>${prose(counterexampleTitle(found))}</h3>
${isInBanner ? undefined : html`<p class="lead">${prose(asSentence(shortened(found.sentence, 2_000)))}</p>`}
${explanation(found, view)}
</article>`;
}

function explanation(found: Counterexample, view: RunView): Html {
  const { history } = view.run;
  const { picture, hint } = shownViolation(found);
  const operations = nearCulprit(found);
  const left = found.operations.length - operations.length;
  const sections = violationSections(found, view.run, true);
  const section = (name: ViolationSection['name'], show: (section: ViolationSection) => Html): Html[] =>
    sections.filter((each) => each.name === name).map(show);
  const input = { operations: drawnOperations(found, operations, history), history, bands: view.spans };
  return html`${guarded(() => forEachScreen((isNarrow) => picture({ ...input, isNarrow })))}
<p class="quiet">${hint}${left > 0 ? ` The picture leaves out ${plural(left, 'operation')}; the timeline frames all of them.` : undefined}</p>
<p class="scripted"><a href="#op=${operationNumber(history, found.culprit)}">Show in the timeline</a></p>
<div class="columns"><div>${section('observed', list)}</div><div>${section('reasons', list)}</div></div>
${found.evidence === undefined ? undefined : section('details', list)}
${section('mentioned', list)}
${section('faults', list)}
${section('nodes', list)}
${section('causes', (each) => html`<div class="guesses">${list(each)}</div>`)}
${found.evidence === undefined ? section('details', ({ title, lines }) => folded(title, html`<ol>${items(lines)}</ol>`, found.shape === 'other')) : undefined}
<p class="quiet">${reductionText(found, history)}</p>`;
}

function list({ title, lines }: ViolationSection): Html {
  return html`<h4>${title}</h4><ul>${items(lines)}</ul>`;
}

function items(lines: readonly string[]): Html[] {
  return lines.slice(0, 80).map((line) => html`<li>${prose(line)}</li>`);
}

/** The last operations up to the culprit and some after it, limited to the number that can be drawn. */
function nearCulprit({ operations, culprit }: Counterexample): readonly Operation[] {
  const at = operations.findIndex((operation) => operation.id === culprit);
  const end = Math.max(drawn, Math.min(operations.length, at + 1 + drawn / 4));
  return operations.slice(Math.max(0, end - drawn), end);
}

// The violations. The banner states the first one, so this section adds only its diagram, its proof and its context. Anything
// that repeats them is collapsed, as are the other violations.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import type { Operation } from '../../../checkers/history/operation.ts';
import { plural } from '../../../checkers/plural.ts';
import { momentText } from '../../../checkers/time-text.ts';
import { quotes } from '../../../checkers/wording.ts';
import { counterexampleLogs, type NearLog, otherViolationLogs } from '../../model/logs/nearest-lines.ts';
import { maxFullViolations } from '../../model/logs/node-logs.ts';
import { clusterAt } from '../../model/nodes/cluster-state.ts';
import { invalidKeysWithoutCounterexample } from '../../model/operations/key-verdicts.ts';
import { isImported } from '../../model/operations/run-facts.ts';
import {
  asSentence,
  counterexampleTitle,
  reductionText,
  type ViolationSection,
  violationSections,
  withoutShape,
} from '../../model/violation/describe-violation.ts';
import { incidentOf } from '../../model/violation/incident.ts';
import { drawnOperations } from '../../model/violation/mentioned-operations.ts';
import { countText, shortened } from '../../text/safe-text.ts';
import { shownViolation } from '../../violations/violation-kinds.ts';
import { type Html, html, prose } from '../escape.ts';
import { folded } from '../folded.ts';
import { linkedProse, operationAddress } from '../operation-links.ts';
import { clusterPicture } from '../pictures/cluster-picture.ts';
import type { RunView } from '../run-view.ts';
import { guarded } from '../section.ts';

const maxLines = 80;
const maxOneLineViolations = 50;
/** A picture with more operations than this is hard to read. */
const maxDrawnOperations = 60;

export function violation(view: RunView): Html | undefined {
  const counterexamples = view.run.result.counterexamples ?? [];
  const [first, ...others] = counterexamples.slice(0, maxFullViolations);
  if (first === undefined) return withoutCounterexample(view);
  const more = counterexamples.slice(maxFullViolations);
  const otherKeys = invalidKeysWithoutCounterexample(view.run.result);
  return html`${guarded(() => firstArticle(first, view))}
${otherViolationLogs(view.run).map(logExcerpt)}
${others.length === 0 ? undefined : html`<h3 class="further">${plural(counterexamples.length - 1, 'more violation')}</h3>`}
${others.map((each) => guarded(() => html`<article class="violation folded">${folded(inOneLine(each), explanation(each, view))}</article>`))}
${
  more.length === 0
    ? undefined
    : html`<ul>${more.slice(0, maxOneLineViolations).map((each) => html`<li>${inOneLine(each)}</li>`)}</ul>
${more.length > maxOneLineViolations ? html`<p class="quiet">${countText(more.length - maxOneLineViolations)} more are in results.json.</p>` : undefined}`
}
${otherKeys > 0 ? html`<p>${plural(otherKeys, 'more key')} ${otherKeys === 1 ? 'is' : 'are'} also not linearizable; see <a href="#keys">Keys</a>.</p>` : undefined}`;
}

/** A crash, a stall or a forbidden log line: the evidence is in the logs. Undefined if the banner has said it all. */
function withoutCounterexample(view: RunView): Html | undefined {
  const { result, verdict } = view.run;
  if (result.validity !== 'invalid') return undefined;
  const logs = otherViolationLogs(view.run).map(logExcerpt);
  const isInBanner = quotes(verdict.sentence, result.summary);
  if (isInBanner && logs.length === 0) return undefined;
  return html`${isInBanner ? undefined : html`<p>${prose(asSentence(shortened(result.summary, 2_000)))}</p>`}${logs}`;
}

function inOneLine(counterexample: Counterexample): Html {
  return html`<strong>${prose(counterexampleTitle(counterexample))}</strong>: ${prose(shortened(withoutShape(counterexample), 500))}`;
}

function logExcerpt({ title, lines }: NearLog): Html {
  return html`<h3>${prose(title)}</h3>
<pre tabindex="0"><bdi>${lines.map((line) => shortened(line, 500)).join('\n')}</bdi></pre>`;
}

function firstArticle(counterexample: Counterexample, view: RunView): Html {
  const isInBanner = quotes(view.run.verdict.sentence, counterexample.sentence);
  return html`<article class="violation">
${isInBanner ? undefined : html`<p class="lead">${inOneLine(counterexample)}</p>`}
${explanation(counterexample, view)}
</article>`;
}

export function violationPicture(counterexample: Counterexample, { run: { history }, spans }: RunView): Html {
  const operations = drawnOperations(counterexample, nearCulprit(counterexample), history);
  return shownViolation(counterexample).picture({ operations, history, bands: spans });
}

function explanation(counterexample: Counterexample, view: RunView): Html {
  const { history } = view.run;
  const { hint } = shownViolation(counterexample);
  const operations = nearCulprit(counterexample);
  const omitted = counterexample.operations.length - operations.length;
  const sections = violationSections(counterexample, view.run, true);
  const lists = (...names: readonly ViolationSection['name'][]): Html[] =>
    sections.filter(({ name }) => names.includes(name)).map(list);
  const isOpen = addsToDiagram(counterexample);
  const isFirst = counterexample === view.run.result.counterexamples?.[0];
  const causes = isFirst ? lists('causes') : [];
  return html`${guarded(() => violationPicture(counterexample, view))}
<p class="quiet">${hint}${omitted > 0 ? ` The diagram omits ${plural(omitted, 'operation')}; the timeline marks all of them.` : undefined}</p>
<p class="scripted"><a href="${operationAddress(history, counterexample.culprit)}">Show in the timeline</a></p>
${lists('reasons')}
${isOpen ? lists('details') : undefined}
${lists('faults')}
${isFirst ? guarded(() => cluster(counterexample, view)) : undefined}
${lists('nodes')}
${causes.length === 0 ? undefined : html`<div class="guesses">${causes}</div>`}
${guarded(() => html`${counterexampleLogs(view.run, counterexample).map(logExcerpt)}`)}
${folded(
  'The operations as text',
  html`${lists('observed', 'mentioned')}${isOpen ? undefined : lists('details')}
<p class="quiet">${reductionText(counterexample, history)}</p>`,
)}`;
}

function cluster(counterexample: Counterexample, { run }: RunView): Html {
  if (isImported(run) || run.plan.nodes.length < 2) return html``;
  const incident = incidentOf(run.history, counterexample);
  const { time, node = 'the store', act } = incident;
  return html`<h3>The cluster at ${momentText(time)}, when ${prose(shortened(node, 40))} ${act}</h3>
${clusterPicture(clusterAt(run, time), incident)}`;
}

/** Whether the details of the evidence say something that the diagram and the proof do not. */
function addsToDiagram({ evidence, because }: Counterexample): boolean {
  if (evidence?.kind === 'cycle') return false;
  return because.length === 0 || (evidence?.kind === 'elements' && evidence.total > 1);
}

function list({ title, lines }: ViolationSection): Html {
  return html`<h3>${title}</h3><ul>${lines.slice(0, maxLines).map((line) => html`<li>${linkedProse(line)}</li>`)}${lines.length > maxLines ? html`<li>${countText(lines.length - maxLines)} more are not shown.</li>` : undefined}</ul>`;
}

/** The last operations up to the culprit and some after it, limited to the number that can be drawn. */
function nearCulprit({ operations, culprit }: Counterexample): readonly Operation[] {
  const at = operations.findIndex((operation) => operation.id === culprit);
  const end = Math.max(maxDrawnOperations, Math.min(operations.length, at + 1 + maxDrawnOperations / 4));
  return operations.slice(Math.max(0, end - maxDrawnOperations), end);
}

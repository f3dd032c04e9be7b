// The actions and properties of the workload `actions`: each failure with its evidence, and how often each of them ran.

import type { StepReport } from '../../../checkers/actions/actions-checker.ts';
import { stepText } from '../../../checkers/actions/steps.ts';
import { plural } from '../../../checkers/plural.ts';
import { momentText } from '../../../checkers/time-text.ts';
import {
  type CitedAction,
  citedActions,
  splitAtIds,
  stepReports,
} from '../../model/violation/cited-actions.ts';
import { capitalized } from '../../model/violation/describe-violation.ts';
import { countText, shortened } from '../../text/safe-text.ts';
import { code, type Html, html, prose } from '../escape.ts';
import { folded } from '../folded.ts';
import { timelineAddress } from '../operation-links.ts';
import type { RunView } from '../run-view.ts';
import { numbers, table } from '../table.ts';

const maxFaults = 8;
const maxOpenActions = 8;
const maxActions = 200;

/** Undefined for other workloads. */
export function propertiesSection(view: RunView): Html | undefined {
  const reports = stepReports(view.run);
  if (reports === undefined) return undefined;
  const byFailure = reports.toSorted((a, b) => (a.failure?.index ?? 0) - (b.failure?.index ?? 0));
  return html`${table(
    'Properties and actions',
    ['Name', 'Kind', 'Result', ...numbers('Passed', 'Failed', 'Incomplete'), 'Last error'],
    reports.map((report) => [
      prose(shortened(report.name, 200)),
      report.kind,
      resultOf(report),
      ...[report.passed, report.failed, report.incomplete].map((count) => countText(count)),
      prose(shortened(report.lastError?.split('\n')[0] ?? '', 120)),
    ]),
    { captioned: false, stacked: true },
  )}
${byFailure.map((report) => failureArticle(report, view))}
${reports.filter(({ isCommand }) => isCommand).map(otherOutput)}`;
}

function resultOf({ status, kind }: StepReport): Html {
  if (status === 'violated') return html`<strong class="bad-text">violated</strong>`;
  if (status === 'not-shown') return html`<strong>unknown</strong>`;
  return html`${kind === 'action' ? 'succeeded' : 'held'}`;
}

function failureArticle(report: StepReport, view: RunView): Html | undefined {
  if (report.failure === undefined) return undefined;
  const { index, summary, message, expected, actual, location, source } = report.failure;
  const { history } = view.run;
  const invocation = history.partner(index);
  const { id } = Object(history.value(invocation)) as { readonly id?: number };
  const cited = citedActions(view.run, report);
  const linked = (text: string | undefined): Html | undefined =>
    text === undefined ? undefined : withLinks(text, cited, view);
  const which = report.kind === 'eventually' ? 'Last try' : 'First failure';
  return html`<article class="violation">
<h3>${prose(capitalized(shortened(stepText(report), 250)))}</h3>
<p>${which} at ${momentText(history.time(index), 2)}, on a client of ${prose(history.node(index) ?? '')}${report.kind === 'action' ? `, with ID ${id}` : undefined}: ${prose(summary)}<span class="scripted inline"> · <a href="${timelineAddress(history, invocation)}">Show in the timeline</a></span></p>
${location === undefined ? undefined : labeled(html`Assertion at ${code(location)}`, source ?? '')}
${labeled(html`Expected`, linked(expected))}
${labeled(html`Actual`, linked(actual))}
${actionList(cited, view)}
${labeled(html`Output`, report.output)}
${message === undefined ? undefined : folded('The whole message', preformatted(message))}
${faultsBefore(history.time(index), view)}
</article>`;
}

function withLinks(text: string, cited: readonly CitedAction[], { run }: RunView): Html {
  const byId = new Map(cited.map((action) => [action.id, action]));
  if (byId.size === 0) return html`${text}`;
  return html`${splitAtIds(text).map((piece) => {
    const action = typeof piece === 'number' ? byId.get(piece) : undefined;
    return action === undefined
      ? piece
      : html`<a href="${timelineAddress(run.history, action.index)}" title="${action.name} ${action.story}">${piece}</a>`;
  })}`;
}

function actionList(cited: readonly CitedAction[], { run: { history } }: RunView): Html | undefined {
  if (cited.length === 0) return undefined;
  const items = cited
    .slice(0, maxActions)
    .map(
      ({ index, name, story }) =>
        html`<li><a href="${timelineAddress(history, index)}">${prose(name)}</a> ${prose(story)}</li>`,
    );
  const others = items.slice(maxOpenActions);
  return html`<p><strong>Actions with these IDs</strong></p><ul>${items.slice(0, maxOpenActions)}</ul>
${others.length === 0 ? undefined : folded(plural(others.length, 'more action'), html`<ul>${others}</ul>`)}`;
}

function faultsBefore(time: number, view: RunView): Html {
  const applied = view.spans
    .flatMap(({ name, stages, ...span }) => (stages ?? [span]).map((stage) => ({ ...stage, name })))
    .filter(({ from }) => from <= time)
    .sort((a, b) => a.from - b.from);
  if (applied.length === 0) return html`<p>No fault took effect before it.</p>`;
  const omitted = applied.length - maxFaults;
  return html`${table(
    'Faults before it',
    ['Fault', ...numbers('From', 'Until')],
    applied
      .slice(-maxFaults)
      .map(({ name, targets, from, to }) => [
        prose(`${name} ${targets.join(', ')}`),
        momentText(from, 2),
        momentText(to, 2),
      ]),
    { narrow: true },
  )}
${omitted > 0 ? html`<p class="quiet">See <a href="#faults">Faults</a> for ${plural(omitted, 'earlier fault')}.</p>` : undefined}`;
}

/** What a test program printed in calls that were not violations. */
function otherOutput({ name, failure, output, lastError }: StepReport): Html {
  const shown = (when: string, text: string | undefined): Html | undefined =>
    text ? folded(html`Output of ${prose(shortened(name, 200))} ${when}`, preformatted(text)) : undefined;
  return html`${failure === undefined ? shown('when it passed', output) : undefined}
${shown('in its last incomplete call', lastError?.split('\n').slice(1).join('\n'))}`;
}

function labeled(label: Html, text: Html | string | undefined): Html | undefined {
  return text === undefined ? undefined : html`<p><strong>${label}</strong></p>${preformatted(text)}`;
}

function preformatted(text: Html | string): Html {
  return html`<pre tabindex="0"><bdi>${text}</bdi></pre>`;
}

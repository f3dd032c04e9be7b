// report.html: the whole report in one file that works offline and makes no requests. It is readable without its style sheet
// and without its script, which only adds a way to explore. A section that fails is replaced by a note, and the verdict is
// always shown.

import type { TestRun } from '../../harness/run/finished-run.ts';
import { isImported } from '../model/run-facts.ts';
import type { Report } from '../report.ts';
import { type Html, html } from './escape.ts';
import { conclusionLooks } from './icons.ts';
import { wholePage } from './page.ts';
import { pageScript } from './page-script.ts';
import { RunView } from './run-view.ts';
import { guarded, renderSection, type Section } from './section.ts';
import { assertionsSection } from './sections/assertions-section.ts';
import { availability } from './sections/availability-section.ts';
import { banner, shownSentence } from './sections/banner.ts';
import { consistencySection } from './sections/consistency-section.ts';
import { environmentSection, reproduceSection } from './sections/environment-section.ts';
import { faultSchedule } from './sections/fault-table.ts';
import { harnessSection } from './sections/harness-section.ts';
import { nodeLogs } from './sections/logs-section.ts';
import { messages } from './sections/messages-section.ts';
import { nodes } from './sections/nodes-section.ts';
import { operationTables } from './sections/operation-tables.ts';
import { performance, performanceByCall } from './sections/performance-charts.ts';
import { statusSection } from './sections/status-section.ts';
import { timeline } from './sections/timeline.ts';
import { checkTable, keyTable } from './sections/verdict-tables.ts';
import { violation } from './sections/violation.ts';

export const htmlReport: Report = {
  name: 'html',
  render: (run) => {
    const view = new RunView(run);
    return [{ path: 'report.html', content: page(run, sectionsOf(view), view) }];
  },
};

/** Sections that are omitted for imported histories, whose circumstances are unknown. */
const ofRunsOnly: ReadonlySet<string> = new Set(['faults', 'nodes', 'harness', 'environment']);

/** The cause of the verdict comes first: the section of the harness if the harness failed. */
function sectionsOf(view: RunView): readonly Section[] {
  const { run } = view;
  const harness = { id: 'harness', title: 'Harness', body: () => harnessSection(view) };
  const isHarnessFirst = run.verdict.conclusion === 'harness-failure';
  const internals: readonly Section[] = [
    { id: 'invariants', title: 'Node status', body: () => statusSection(view) },
    { id: 'assertions', title: 'Assertions', body: () => assertionsSection(view) },
  ];
  const isViolated = ({ id }: Section): boolean => run.result.parts?.[id]?.validity === 'invalid';
  const details: readonly Section[] = [
    { id: 'consistency', title: 'What still holds', body: () => consistencySection(run.result, run.history) },
    { id: 'nodes', title: 'Nodes', body: () => nodes(view) },
    ...internals.filter((section) => !isViolated(section)),
    { id: 'messages', title: 'Messages', body: () => messages(view) },
    { id: 'performance', title: 'Latency and rate', body: () => latencyAndRate(view) },
    { id: 'keys', title: 'Keys', body: () => keyTable(view) },
    { id: 'operations', title: 'Operations', body: () => operationTables(view) },
    { id: 'checks', title: 'Checks', body: () => checkTable(run.result) },
    { id: 'logs', title: 'Node logs', body: () => nodeLogs(view) },
    ...(isHarnessFirst ? [] : [harness]),
    { id: 'environment', title: 'Environment', body: () => environmentSection(view) },
    { id: 'reproduce', title: 'Reproduce and download', body: () => reproduceSection(view) },
  ];
  const sections: readonly Section[] = [
    ...(isHarnessFirst ? [harness] : []),
    { id: 'violation', title: 'What went wrong', body: () => violation(view) },
    ...internals.filter(isViolated),
    { id: 'timeline', title: 'Timeline', body: () => timeline(view) },
    {
      id: 'faults',
      title: 'Faults and availability',
      body: () => html`${guarded(() => faultSchedule(view))}
${guarded(() => availability(view))}`,
    },
    ...details.map((section) => ({ ...section, isFolded: true })),
  ];
  return sections.filter(({ id }) => !isImported(run) || !ofRunsOnly.has(id));
}

function latencyAndRate(view: RunView): Html | undefined {
  const charts = performance(view);
  return (
    charts &&
    html`${charts}
${performanceByCall(view)}`
  );
}

/** Exported for tests with a section that throws. */
export function page(run: TestRun, sections: readonly Section[], view = new RunView(run)): string {
  const rendered = sections.flatMap((section) => renderSection(section) ?? []);
  const content = html`${guarded(() => banner(view))}
<div class="below">
<nav aria-label="Sections"><ol>${rendered.map(({ id, title }) => html`<li><a href="#${id}">${title}</a></li>`)}</ol></nav>
<main>
${rendered.map(({ markup }) => markup)}</main>
</div>
<footer>Made by Faultline. This file is complete in itself and makes no requests.</footer>`;
  const { conclusion, sentence } = run.verdict;
  const head = { title: shownSentence(sentence), look: conclusionLooks[conclusion] };
  return wholePage(head, content, pageScript(view));
}

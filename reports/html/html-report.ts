// report.html: the whole report in one file that works offline and makes no requests. It is readable without its style sheet
// and without its script, which only adds a way to explore. A section that fails is replaced by a note, and the verdict is
// always shown.

import type { Conclusion } from '../../checkers/checklist.ts';
import { liveness } from '../../checkers/faults/liveness.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { nodesCheck } from '../../harness/verdict/names.ts';
import { isImported } from '../model/operations/run-facts.ts';
import { excusedWarnings } from '../model/verdict/excused-events.ts';
import type { Report } from '../report.ts';
import { shortened } from '../text/safe-text.ts';
import { checklistTable, gapList } from './checklist-table.ts';
import { html } from './escape.ts';
import { excusedSection } from './excused-section.ts';
import { conclusionLooks } from './icons.ts';
import { wholePage } from './page.ts';
import { pageScript } from './page-script.ts';
import { RunView } from './run-view.ts';
import { guarded, renderSection, type Section } from './section.ts';
import { assertionsSection } from './sections/assertions-section.ts';
import { availability } from './sections/availability-section.ts';
import { banner } from './sections/banner.ts';
import { causeSection, stepsSection } from './sections/cause-section.ts';
import { consistencySection } from './sections/consistency-section.ts';
import { environmentSection, reproduceSection } from './sections/environment-section.ts';
import { faultSchedule } from './sections/fault-table.ts';
import { harnessSection } from './sections/harness-section.ts';
import { isolationSection } from './sections/isolation-section.ts';
import { keyTable } from './sections/key-table.ts';
import { nodeLogs } from './sections/logs-section.ts';
import { messages } from './sections/messages-section.ts';
import { nodes } from './sections/nodes-section.ts';
import { operationTables } from './sections/operation-tables.ts';
import { performance } from './sections/performance-charts.ts';
import { propertiesSection } from './sections/properties-section.ts';
import { raftOverview } from './sections/raft-overview.ts';
import { raftSection } from './sections/raft-section.ts';
import { statusSection } from './sections/status-section.ts';
import { timeline } from './sections/timeline.ts';
import { violation } from './sections/violation.ts';

export const htmlReport: Report = {
  name: 'html',
  render: (run) => {
    const view = new RunView(run);
    return [{ path: 'report.html', content: page(run, sectionsOf(view), view) }];
  },
};

/** Sections that are omitted for imported histories, whose circumstances are unknown. */
const runOnlySections: ReadonlySet<string> = new Set(['faults', 'nodes', 'harness', 'environment']);

/** Every section, in the order in which collapsed ones appear. */
function allSections(view: RunView): readonly Section[] {
  const { run } = view;
  return [
    { id: 'cause', title: 'Cause', body: () => causeSection(view) },
    { id: 'steps', title: 'Step by step', body: () => stepsSection(view) },
    { id: 'properties', title: 'Properties', body: () => propertiesSection(view) },
    { id: 'violation', title: 'Violation', body: () => violation(view) },
    { id: 'raft', title: 'Broken Raft rule', body: () => raftSection(view) },
    excusedSection(run.verdict.excused ?? []),
    { id: 'isolation', title: 'Isolation levels', body: () => isolationSection(run.result) },
    {
      id: 'consistency',
      title: 'Weaker guarantees',
      body: () => consistencySection(run.result, run.history),
    },
    { id: 'nodes', title: 'Nodes', body: () => nodes(view) },
    { id: 'performance', title: 'Latency and throughput', body: () => performance(view) },
    { id: 'raft-overview', title: 'Raft', body: () => raftOverview(view) },
    { id: 'reproduce', title: 'Reproduce', body: () => reproduceSection(view) },
    { id: 'timeline', title: 'Timeline', body: () => timeline(view) },
    {
      id: 'faults',
      title: 'Faults and availability',
      body: () => html`${guarded(() => faultSchedule(view))}
${guarded(() => availability(view))}`,
    },
    { id: 'invariants', title: 'Node status', body: () => statusSection(view) },
    { id: 'assertions', title: 'Assertions', body: () => assertionsSection(view) },
    { id: 'messages', title: 'Messages', body: () => messages(view) },
    { id: 'keys', title: 'Keys', body: () => keyTable(view) },
    { id: 'operations', title: 'Operations', body: () => operationTables(view) },
    {
      id: 'checks',
      title: 'Checklist',
      body: () => checklistTable(run.verdict.checklist),
    },
    { id: 'gaps', title: 'Gaps', body: () => gapList(run) },
    { id: 'logs', title: 'Node logs', body: () => nodeLogs(view) },
    { id: 'harness', title: 'Harness', body: () => harnessSection(view) },
    { id: 'environment', title: 'Environment', body: () => environmentSection(view) },
  ];
}

const overviewSections = [
  'nodes',
  'performance',
  'raft-overview',
  'isolation',
  'reproduce',
  'timeline',
  'faults',
];
const evidenceSections = ['isolation', 'timeline', 'nodes', 'raft-overview', 'reproduce'];
const diagnosisSections = [
  'checks',
  'faults',
  'isolation',
  'nodes',
  'performance',
  'raft-overview',
  'reproduce',
  'timeline',
];

/** The sections that are open, in order. The cause of the verdict comes first. */
function openSections({ verdict, result }: TestRun): readonly string[] {
  const violated = ['invariants', 'assertions'].filter((id) => result.parts?.[id]?.validity === 'invalid');
  const isNodeDown = (result.parts?.[nodesCheck]?.validity ?? 'valid') !== 'valid';
  const logs = result.parts?.[liveness] !== undefined || isNodeDown ? ['logs'] : [];
  const details = result.counterexamples === undefined ? overviewSections : evidenceSections;
  const excused = excusedWarnings(verdict.excused ?? []).length === 0 ? [] : ['excused'];
  const orders: Record<Conclusion, readonly string[]> = {
    valid: ['raft', ...excused, 'properties', ...overviewSections],
    violation: [
      'cause',
      'properties',
      'violation',
      'raft',
      'steps',
      ...violated,
      ...excused,
      ...details.slice(0, 2),
      ...logs,
      ...details.slice(2),
    ],
    unknown: ['raft', ...excused, 'properties', ...diagnosisSections, ...logs],
    'harness-failure': ['harness', ...overviewSections],
    interrupted: overviewSections,
  };
  return orders[verdict.conclusion];
}

function sectionsOf(view: RunView): readonly Section[] {
  const { run } = view;
  const sections = allSections(view).filter(({ id }) => !isImported(run) || !runOnlySections.has(id));
  const open = openSections(run);
  return [
    ...open.flatMap((id) => sections.filter((section) => section.id === id)),
    ...sections.filter(({ id }) => !open.includes(id)).map((section) => ({ ...section, isFolded: true })),
  ];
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
<footer>Generated by Faultline. This file is self-contained and makes no network requests.</footer>`;
  const { conclusion, sentence } = run.verdict;
  const head = { title: shortened(sentence, 2_000), look: conclusionLooks[conclusion] };
  return wholePage(head, content, pageScript(view));
}

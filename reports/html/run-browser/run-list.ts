// The list of runs, filtered and sorted by the page's query parameters.

import type { RunListing } from '../../../harness/run-directory/list-runs.ts';
import { sentenceParts } from '../../model/verdict/sentence-parts.ts';
import { countText, shortened } from '../../text/safe-text.ts';
import { type Html, html, prose } from '../escape.ts';
import { badge, conclusionLooks, type Look } from '../icons.ts';
import { table } from '../table.ts';
import { browsePage, runPath } from './browse-page.ts';

type Values = (run: RunListing) => readonly string[];

/** Fields that can be filtered by exact value. */
const fields: Readonly<Record<string, Values>> = {
  verdict: (run) => [lookOf(run).word],
  workload: ({ kind, workload }) => (kind !== undefined ? workload.split(',') : [workload]),
  system: ({ kind, system }) => (kind !== undefined ? system.split(',') : [system]),
  fault: ({ faults }) => faults,
};
const sortOrders = ['newest', 'oldest', 'verdict', 'workload', 'system'];

/** `runs` must be sorted, newest first. */
function filteredRuns(runs: readonly RunListing[], query: URLSearchParams): readonly RunListing[] {
  const terms = (query.get('text') ?? '').toLowerCase().split(/\s+/);
  const matching = runs.filter((run) => {
    const searchText = `${run.id} ${run.sentence} ${run.mutant ?? ''} ${run.seed ?? ''}`.toLowerCase();
    // Saved links may have the verdict as it is named in JSON.
    const matchesFilter = ([name, valuesOf]: readonly [string, Values]): boolean =>
      !query.get(name) ||
      valuesOf(run).includes(query.get(name) ?? '') ||
      (name === 'verdict' && query.get(name) === run.conclusion);
    return Object.entries(fields).every(matchesFilter) && terms.every((term) => searchText.includes(term));
  });
  const order = query.get('sort') ?? '';
  if (order === 'oldest') return matching.reverse();
  const of = fields[order];
  return of === undefined
    ? matching
    : matching.sort((a, b) => (of(a)[0] ?? '').localeCompare(of(b)[0] ?? ''));
}

const maxRuns = 500;

export function runListPage(runs: readonly RunListing[], query: URLSearchParams): string {
  const found = filteredRuns(runs, query);
  const body = html`${filterForm(runs, query)}
<form action="/compare" method="get">
<section>
<p><button type="submit">Compare the selected runs</button> <a href="/trends">Trends over commits</a> <span class="quiet">${countText(found.length)} of ${countText(runs.length)} runs.</span></p>
${
  found.length === 0
    ? html`<p>${runs.length === 0 ? 'There are no runs yet.' : 'No run matches.'}</p>`
    : html`${table(
        'Runs',
        ['Compare', 'Run, started (UTC)', 'Verdict', 'Result', 'System and faults'],
        found.map((run, i) => row(run, i)),
        { limit: maxRuns, captioned: false, stacked: true },
      )}`
}
</section>
</form>`;
  return browsePage({ title: 'Runs', body });
}

function row(run: RunListing, i: number): Html[] {
  const started = run.startedAt.slice(0, 19).replace('T', ' ');
  const directory = runPath(run.id);
  const isChecked = run.conclusion !== 'unfinished' && run.conclusion !== 'unreadable';
  const isLive = run.conclusion === 'unfinished' && run.kind === undefined;
  const { claim, story: symptom } = sentenceParts(run);
  const story = run.cause === undefined ? symptom : `Cause: ${run.cause}`;
  const system = run.mutant === undefined ? run.system : `${run.system}, mutant ${run.mutant}`;
  const circumstances = [
    run.environment,
    run.faults.length === 0 ? 'no faults' : run.faults.join(', '),
    ...(run.seed === undefined ? [] : [`seed ${run.seed}`]),
  ];
  return [
    run.kind !== undefined
      ? html`<small class="quiet">${run.kind}</small>`
      : html`<input type="checkbox" name="run" value="${run.id}" aria-label="compare run ${i + 1}">`,
    html`<a class="whole" href="${directory}${isChecked ? 'report.html' : ''}">${prose(shortened(run.id, 80))}</a><br><small class="quiet">${prose(started === '' ? 'start time unknown' : started)} · <a href="${directory}${isLive ? 'live' : ''}">${isLive ? 'live' : 'files'}</a></small>`,
    badge(lookOf(run)),
    html`<span class="claim">${prose(shortened(claim, 200))}</span>${story === '' ? undefined : html`<small class="quiet story">${prose(shortened(story, 200))}</small>`}`,
    html`<span class="whole">${prose(shortened(system, 60))}</span><br><small class="quiet">${prose(circumstances.join(' · '))}</small>`,
  ];
}

function lookOf({ conclusion }: RunListing): Look {
  if (conclusion === 'unfinished' || conclusion === 'unreadable')
    return { mark: 'dash', word: conclusion, tone: 'plain' };
  const look = conclusionLooks[conclusion];
  return { ...look, word: look.word.toLowerCase() };
}

function filterForm(runs: readonly RunListing[], query: URLSearchParams): Html {
  const select = (name: string, values: readonly string[]): Html =>
    html`<label>${name}<select name="${name}">${values.map(
      (value) =>
        html`<option value="${value}"${query.get(name) === value ? html` selected` : undefined}>${value || 'any'}</option>`,
    )}</select></label>`;
  return html`<form class="filters" method="get" action="/">
<label>search<input type="search" name="text" value="${query.get('text') ?? ''}"></label>
${Object.entries(fields).map(([name, valuesOf]) => select(name, ['', ...[...new Set(runs.flatMap(valuesOf))].filter(Boolean).sort()]))}${select('sort', sortOrders)}
<button type="submit">Show</button>
</form>`;
}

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
    const searchText = wordsOf(run).join(' ').toLowerCase();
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

/** What the run's row shows. Its badge has a filter of its own, because a search for "valid" would find "invalid" too. */
function wordsOf(run: RunListing): readonly string[] {
  const { kind = '', id, sentence, cause = '', workload } = run;
  const facts = [startText(run), systemText(run), ...circumstancesOf(run)];
  return [kind, id, sentence, cause, workload, ...facts];
}

function startText({ startedAt }: RunListing): string {
  return startedAt === '' ? 'start time unknown' : startedAt.slice(0, 19).replace('T', ' ');
}

function systemText({ system, mutant }: RunListing): string {
  return mutant === undefined ? system : `${system}, mutant ${mutant}`;
}

function circumstancesOf({ kind, conclusion, environment, faults, seed }: RunListing): readonly string[] {
  if (conclusion === 'unreadable') return [];
  // A gate or a campaign lists the faults that it has tested so far.
  const none = kind !== undefined && conclusion === 'unfinished' ? 'no faults tested yet' : 'no faults';
  return [environment, faults.join(', ') || none, ...(seed === undefined ? [] : [`seed ${seed}`])];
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
  const directory = runPath(run.id);
  // A gate or a campaign has a report from its start, and a run has the live view until it ends.
  const isLive = run.conclusion === 'unfinished' && run.kind === undefined;
  const hasReport = !isLive && run.conclusion !== 'unreadable';
  const { claim, story: symptom } = sentenceParts(run);
  const story = run.cause === undefined ? symptom : `Cause: ${run.cause}`;
  return [
    run.kind !== undefined
      ? html`<small class="quiet">${run.kind}</small>`
      : html`<input type="checkbox" name="run" value="${run.id}" aria-label="compare run ${i + 1}">`,
    html`<a class="whole" href="${directory}${hasReport ? 'report.html' : ''}">${prose(shortened(run.id, 80))}</a><br><small class="quiet">${prose(startText(run))} · <a href="${directory}${isLive ? 'live' : ''}">${isLive ? 'live' : 'files'}</a></small>`,
    badge(lookOf(run)),
    html`<span class="claim">${prose(shortened(claim, 200))}</span>${story === '' ? undefined : html`<small class="quiet story">${prose(shortened(story, 200))}</small>`}`,
    html`<span class="whole">${prose(shortened(systemText(run), 200))}</span><br><small class="quiet">${prose(circumstancesOf(run).join(' · '))}</small>`,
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

// The trends page of `faultline serve`: a workload's runs across commits and versions.

import { plural } from '../../../checkers/plural.ts';
import { type Html, html, prose } from '../../../reports/html/escape.ts';
import { badge, type Look, validityLooks } from '../../../reports/html/icons.ts';
import { browsePage, runPath } from '../../../reports/html/run-browser/browse-page.ts';
import { table } from '../../../reports/html/table.ts';
import { countText, shortened } from '../../../reports/text/safe-text.ts';
import { medianOf } from '../../campaigns/scorecard/measured-values.ts';
import { measures } from './measures.ts';
import type { TestedRun } from './tested-runs.ts';
import type { Change, TestedVersion, Trend } from './trend.ts';
import { trendPicture } from './trend-picture.ts';

const maxTrends = 10;
const maxVersions = 60;

export interface TrendPageInput {
  readonly workloads: readonly string[];
  readonly workload: string;
  /** Most recently tested first. */
  readonly trends: readonly Trend[];
  /** The number of older runs that were not read. */
  readonly older: number;
}

export function trendPage({ workloads, workload, trends, older }: TrendPageInput): string {
  const compared = trends.filter(({ versions }) => versions.length > 1);
  const single = trends.length - compared.length;
  const body = html`<p class="crumbs"><a href="/">All runs</a></p>
<form class="filters" method="get" action="/trends">
<label>workload<select name="workload">${workloads.map((name) => html`<option value="${name}"${name === workload ? html` selected` : undefined}>${name}</option>`)}</select></label>
<button type="submit">Show</button>
</form>
${compared.length === 0 ? html`<section><p>A trend needs runs of the same test on two commits or versions. ${workload === '' ? 'There are no runs yet.' : ''}</p></section>` : undefined}
${compared.slice(0, maxTrends).map(trendSection)}
<p class="quiet">Runs form a trend if they share workload, system, environment, faults, nodes, clients and rate. A change is marked when the median falls outside the range expected from the previous version.${single === 0 ? '' : ` ${plural(single, 'other test')} ran on one version only.`}${compared.length > maxTrends ? ` ${compared.length - maxTrends} older trends are not shown.` : ''}${older === 0 ? '' : ` ${countText(older)} older runs are not counted.`}</p>`;
  return browsePage({ title: 'Trends', body });
}

function trendSection(trend: Trend): Html {
  const versions = trend.versions.slice(-maxVersions);
  const changed = versions.filter(({ changes }) => changes.length > 0).toReversed();
  return html`<section>
<h2>${prose(shortened(trend.test, 200))}</h2>
${changed.length === 0 ? html`<p>No change in ${plural(versions.length, 'version')}.</p>` : html`<ul class="plain">${changed.slice(0, 5).map(changedVersion)}</ul>`}
${trendPicture({ ...trend, versions })}
${versionTable(versions)}
</section>`;
}

function changedVersion(version: TestedVersion): Html {
  return html`<li><strong>${nameText(version)}</strong>: ${version.changes.map((change, i) => html`${i === 0 ? '' : '; '}${changeText(change, version)}`)}</li>`;
}

function nameText({ name, subject }: TestedVersion): Html {
  return html`${prose(shortened(name, 80))}${subject === '' ? '' : html` ${prose(shortened(subject, 100))}`}`;
}

/** Describes a change, with a link to the comparison of both runs. */
function changeText({ isBetter, text, since }: Change, { runs }: TestedVersion): Html {
  const now = runs.find(({ conclusion }) => conclusion === 'violation') ?? runs.at(-1);
  const query = [since, now].flatMap((run) => (run === undefined ? [] : `run=${encodeURIComponent(run.id)}`));
  return html`<span class="${isBetter ? 'good-text' : 'bad-text'}">${isBetter ? 'better' : 'worse'}</span>, ${prose(shortened(text, 300))} (<a href="/compare?${query.join('&')}">compare</a>)`;
}

function versionTable(versions: readonly TestedVersion[]): Html {
  return table(
    'Versions, newest first',
    [
      { title: 'Version' },
      { title: 'Runs' },
      ...measures.map(({ title }) => ({ title, numeric: true as const })),
    ],
    versions.toReversed().map((version) => [
      nameText(version),
      runLinks(version),
      ...measures.map(({ of, text }) => {
        const values = version.runs.flatMap((run) => of(run) ?? []);
        return values.length === 0 ? '–' : text(medianOf(values));
      }),
    ]),
    { captioned: false, stacked: true },
  );
}

const maxLinkedRuns = 5;

const looks: Partial<Record<TestedRun['conclusion'], Look>> = {
  valid: validityLooks.valid,
  violation: validityLooks.invalid,
};

/** Links to a version's latest runs, invalid ones first. */
function runLinks({ runs }: TestedVersion): Html {
  const rank = ({ conclusion }: { readonly conclusion: string }): number =>
    conclusion === 'violation' ? 0 : 1;
  const shown = runs
    .toReversed()
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, maxLinkedRuns);
  const more = runs.length - shown.length;
  return html`${shown.map((run) => html`<a href="${runPath(run.id)}report.html">${badge(looks[run.conclusion] ?? validityLooks.unknown)}</a> `)}${more > 0 ? `and ${more} more` : undefined}`;
}

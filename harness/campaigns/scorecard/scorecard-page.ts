// Renders a scorecard's report.html: the guarantees with their results, measured values and runs.
// The page has no script and makes no requests.

import { momentOfDay } from '../../../checkers/time-text.ts';
import { type Html, html, prose } from '../../../reports/html/escape.ts';
import { factList } from '../../../reports/html/fact-list.ts';
import { badge, conclusionLooks, icon, type Look } from '../../../reports/html/icons.ts';
import { summaryPage } from '../../../reports/html/page.ts';
import { renderSection, type Section } from '../../../reports/html/section.ts';
import { table } from '../../../reports/html/table.ts';
import { sentenceParts } from '../../../reports/model/verdict/sentence-parts.ts';
import { shortened } from '../../../reports/text/safe-text.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { leftOutOf, standingLabels, summaryOf } from './conclude-scorecard.ts';
import { growthPicture } from './growth-picture.ts';
import type { ExperimentResult, Row, Scorecard, Standing } from './scorecard.ts';
import { valuesLegend, valuesPicture } from './values-picture.ts';

export const standingLooks: Readonly<Record<Standing, Look>> = {
  held: { mark: 'tick', word: standingLabels.held, tone: 'good' },
  broken: { mark: 'cross', word: standingLabels.broken, tone: 'bad' },
  'not-shown': { mark: 'question', word: standingLabels['not-shown'], tone: 'info' },
};

export function scorecardPage(scorecard: Scorecard): string {
  const { rows } = scorecard;
  const worst = (['broken', 'held'] as const).find((each) => rows.some(({ standing }) => standing === each));
  return guaranteesPage({
    look: standingLooks[worst ?? 'not-shown'],
    title: summaryOf(scorecard),
    eyebrow: `scorecard · ${momentOfDay(scorecard.startedAt)}`,
    facts: facts(scorecard),
    sections: [
      { id: 'promises', title: 'Guarantees', body: () => guaranteeTable(rows) },
      ...rows.map((row) => ({
        id: row.name,
        title: row.title,
        body: () => measuredValues(row, traitsOf(scorecard.setting.environment).hasVirtualTime),
      })),
      { id: 'runs', title: 'Runs', body: () => runTable(rows) },
    ],
    footer: 'The linked reports are in directories next to this file; scorecard.json has all values.',
  });
}

export interface PageParts {
  readonly look: Look;
  readonly title: string;
  readonly eyebrow: string;
  readonly facts: Html;
  readonly sections: readonly Section[];
  readonly footer: string;
}

export function guaranteesPage({ look, title, eyebrow, facts, sections, footer }: PageParts): string {
  return summaryPage({
    title,
    look,
    addedStyle: '@media (min-width:641px){#promises td:first-child{min-width:16rem}}\n',
    banner: html`<header class="banner ${look.tone}">
<p class="eyebrow">Faultline · ${eyebrow}</p>
<div class="verdict">${icon(look, 52)}<div><h1>${prose(title)}</h1></div></div>
${facts}
</header>`,
    sections: sections.flatMap((section) => renderSection(section)?.markup ?? []),
    footer,
  });
}

function facts(scorecard: Scorecard): Html {
  const { environment, seed, nodes } = scorecard.setting;
  const leftOut = leftOutOf(scorecard);
  return html`${factList([
    ['Environment', environment],
    ['Seed', seed],
    ...(nodes === undefined ? [] : [['Nodes', String(nodes)] as const]),
    ['Runs', new Set(scorecard.rows.flatMap(({ results }) => results.map(({ name }) => name))).size],
  ])}
${leftOut.length === 0 ? undefined : html`<p class="quiet">Skipped by --short: ${leftOut.join('; ')}.</p>`}`;
}

function guaranteeTable(rows: readonly Row[]): Html {
  const guarantees = table(
    'Guarantees and whether they were met',
    [{ title: 'Guarantee' }, { title: 'Result' }, { title: 'Evidence' }],
    rows.map((row) => [
      hasValues(row) ? html`<a href="#${row.name}">${row.title}</a>` : row.title,
      badge(standingLooks[row.standing]),
      prose(shortened(row.sentence, 2_000)),
    ]),
    { captioned: false, stacked: true },
  );
  return rows.some(hasValues) ? html`${guarantees}${valuesLegend}` : guarantees;
}

function hasValues({ plot }: Row): boolean {
  return plot?.groups.some(({ values }) => values.length > 0) ?? false;
}

function measuredValues(row: Row, isSimulated: boolean): Html | undefined {
  const { plot } = row;
  if (plot === undefined || !hasValues(row)) return undefined;
  return html`${plot.growth === undefined ? undefined : growthPicture(plot.growth)}
${valuesPicture(plot, isSimulated)}`;
}

/**
 * Lists each run once, although several guarantees may share it. Runs with a problem come first.
 */
function runTable(rows: readonly Row[]): Html | undefined {
  const results = [
    ...new Map(rows.flatMap((row) => row.results).map((result) => [result.name, result])).values(),
  ];
  if (results.length === 0) return undefined;
  const isValid = ({ conclusion }: ExperimentResult) => conclusion === 'valid';
  return table(
    'Runs',
    [{ title: 'Run' }, { title: 'Verdict' }, { title: 'Result' }],
    [...results.filter((result) => !isValid(result)), ...results.filter(isValid)].map(
      ({ name, conclusion, folder: directory, ...verdict }) => [
        directory === undefined ? name : html`<a href="${encodeURI(directory)}/report.html">${name}</a>`,
        badge(runLook(conclusion)),
        // The badge has the verdict.
        prose(shortened(verdict.reason + sentenceParts(verdict).circumstances, 600)),
      ],
    ),
    { captioned: false, stacked: true },
  );
}

/** A valid experiment may be unknown in its own report, if a planned outage left nothing to check. Its sentence says so. */
function runLook(conclusion: ExperimentResult['conclusion']): Look {
  if (conclusion === 'refused') return { mark: 'dash', word: 'not supported', tone: 'plain' };
  const look = conclusionLooks[conclusion];
  return { ...look, word: look.word.toLowerCase() };
}

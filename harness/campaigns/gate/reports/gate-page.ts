// report.html of a gate: the verdict, a table of all cells with links to the reports of their runs, and what did not pass. It makes no
// requests.

import { code, commandBlock, type Html, html, prose } from '../../../../reports/html/escape.ts';
import { badge, conclusionLooks, icon, type Look } from '../../../../reports/html/icons.ts';
import { summaryPage } from '../../../../reports/html/page.ts';
import { renderSection } from '../../../../reports/html/section.ts';
import { factList, pairs, table } from '../../../../reports/html/table.ts';
import { wordsOf } from '../../../../reports/text/evidence-text.ts';
import { shortened } from '../../../../reports/text/safe-text.ts';
import { momentOfDay } from '../../../../reports/text/time-text.ts';
import { durationText } from '../../../plan/duration.ts';
import {
  type CellOutcome,
  type CellState,
  type GateVerdict,
  imagesOf,
  troubledCells,
} from '../conclude-gate.ts';
import { entryLines } from '../expected-violations.ts';
import type { Gate } from '../gate.ts';
import { cellGroups, cellName, commandOf, explanationOf } from './cell-groups.ts';

const cellStyle = `.cells{display:flex;flex-wrap:wrap;gap:6px}
.cells a{text-decoration:none}
.cells a:hover{text-decoration:underline}
`;

const looks: Readonly<Record<CellState, Look>> = {
  valid: { mark: 'tick', word: 'valid', tone: 'good' },
  violation: { mark: 'cross', word: 'violation', tone: 'bad' },
  'missed-limit': { mark: 'cross', word: 'below a limit', tone: 'bad' },
  expected: { mark: 'tick', word: 'expected violation', tone: 'plain' },
  unknown: { mark: 'question', word: 'unknown', tone: 'info' },
  'harness-failure': { mark: 'warning', word: 'harness failure', tone: 'info' },
  interrupted: { mark: 'stop', word: 'interrupted', tone: 'info' },
  'not-run': { mark: 'dash', word: 'not run', tone: 'plain' },
};

export function gatePage(gate: Gate, verdict: GateVerdict): string {
  const { cells, conclusion, sentence } = verdict;
  const troubled = troubledCells(cells);
  const sections = [
    { id: 'cells', title: unitsOf(gate), body: () => cellTable(cells) },
    {
      id: 'trouble',
      title: 'What did not pass',
      body: () => (troubled.length === 0 ? undefined : html`${troubled.map(troubleOf)}`),
    },
    { id: 'policy', title: 'Requirements', body: () => policyTable(gate) },
  ].flatMap((section) => renderSection(section)?.markup ?? []);
  return summaryPage({
    title: sentence,
    look: conclusionLooks[conclusion],
    addedStyle: cellStyle,
    banner: banner(gate, verdict),
    sections,
    footer: 'The links lead to the reports of the runs, in folders beside this file.',
  });
}

function banner(gate: Gate, { cells, conclusion, part, sentence, findings, notes }: GateVerdict): Html {
  const look = conclusionLooks[conclusion];
  const attempts = Object.values(gate.results).flatMap((result) => result.attempts);
  const retries = cells.reduce((sum, each) => sum + each.retries, 0);
  const images = imagesOf(cells);
  // The line above the heading has the same word.
  const [word = ''] = /^[A-Z ]+: /.exec(sentence) ?? [];
  return html`<header class="banner ${look.tone}">
<p class="eyebrow">Faultline · ${gate.isRepetition === true ? 'repeated test' : 'gate'} · ${momentOfDay(gate.startedAt)}${part === undefined ? '' : ` · ${part}`}</p>
<div class="verdict">${icon(look, 52)}<div><p class="word">${look.word}</p>
<h1><span class="unseen">${word}</span>${prose(sentence.slice(word.length))}</h1></div></div>
${notes.length === 0 ? undefined : html`<ul class="warnings">${notes.map((note) => html`<li><strong>Note</strong>: ${prose(note)}</li>`)}</ul>`}
${findings.map((line) => html`<p>${prose(line)}</p>`)}
${factList([
  [unitsOf(gate), cells.length],
  ['Time of all runs', durationText(attempts.reduce((sum, { ms }) => sum + ms, 0))],
  ['Repeated after a harness failure', retries],
])}
${images.length === 0 ? undefined : html`<p>Tested images: ${images.map((image) => html`${code(image)} `)}</p>`}
</header>`;
}

function unitsOf({ isRepetition }: Gate): string {
  return isRepetition === true ? 'Runs' : 'Cells';
}

function cellTable(cells: readonly CellOutcome[]): Html {
  return table(
    'Runs by combination',
    ['Test', 'Environment', 'Faults', 'Result', 'Runs'].map((title) => ({ title })),
    cellGroups(cells).map(({ texts: [title, ...others], cells: group }) => [
      prose(title),
      ...others,
      html`<span class="cells">${group.map(cellLink)}</span>`,
    ]),
    { captioned: false, stacked: true },
  );
}

function cellLink({ cell, state, attempt }: CellOutcome): Html {
  const look = looks[state];
  const word = `seed ${cell.seed}${state === 'valid' ? '' : `: ${look.word}`}`;
  const shown = badge({ ...look, word });
  return attempt?.folder === undefined
    ? shown
    : html`<a href="${reportOf(attempt.folder)}" aria-label="seed ${cell.seed}: ${look.word}">${shown}</a>`;
}

/** Relative, so that the folder can be moved. */
function reportOf(folder: string): string {
  return `${folder.split('/').map(encodeURIComponent).join('/')}/report.html`;
}

function troubleOf(checked: CellOutcome): Html {
  const { cell, state, attempt } = checked;
  return html`<h3>${badge(looks[state])} ${prose(cellName(cell))}</h3>
${explanationOf(checked).map((line) => html`<p>${prose(shortened(line, 2_000))}</p>`)}
${attempt?.folder === undefined ? undefined : html`<p><a href="${reportOf(attempt.folder)}">Report of this run</a></p>`}
${commandBlock(commandOf(cell))}${entryLines(checked.entries).map((line) => html`<p>To accept it, add to <code>expectedViolations</code>:</p>${commandBlock(line)}`)}`;
}

function policyTable({ policy }: Gate): Html | undefined {
  const rows = Object.entries(policy).map(([name, value]) => [name, prose(wordsOf(value))] as const);
  return rows.length === 0 ? undefined : pairs('Settings of the configuration file', rows);
}

// Renders a document as report.html.

import type { ParentPage } from '../../harness/run-directory/parent-page.ts';
import { type Content, code, commandBlock, type Html, html, prose } from '../html/escape.ts';
import { factList } from '../html/fact-list.ts';
import { folded } from '../html/folded.ts';
import { badge, conclusionLooks } from '../html/icons.ts';
import { reportAddress, summaryPage } from '../html/page.ts';
import { parentLink } from '../html/parent-link.ts';
import { countBarsStyle } from '../html/pictures/count-bars.ts';
import { renderSection } from '../html/section.ts';
import { statusList } from '../html/status-list.ts';
import { titledVerdict, warningList } from '../html/verdict-heading.ts';
import { asSentence } from '../model/violation/describe-violation.ts';
import { withNpx } from '../text/npx-commands.ts';
import { shortened } from '../text/safe-text.ts';
import {
  adviceLines,
  type Block,
  type Blocks,
  blocksFor,
  type Document,
  failedFirst,
  fullNote,
  type TestRow,
  type Text,
} from './document.ts';

const style = `.tests>li{margin:0;padding:8px 0;overflow-wrap:anywhere}
.tests>li+li{border-top:1px solid var(--border)}
.tests .row{display:flex;flex-wrap:wrap;gap:2px 12px;align-items:baseline}
.tests .row>:last-child{margin-left:auto}
article+article{border-top:1px solid var(--border);margin-top:14px}
article h3,article p,summary,details p{overflow-wrap:anywhere}
article h3{margin-top:14px}
article h4{margin-top:10px}
details details{margin:2px 0 2px 18px}
`;

export function pageText(document: Document, parent?: ParentPage): string {
  const { conclusion, headline, reason, origin, lead, tests, answer, next, warnings, details } = document;
  const look = conclusionLooks[conclusion];
  const sections = [
    { id: 'tests', title: 'Tests', body: () => testList(tests) },
    ...[...answer, ...details].map(({ blocks, ...section }) => ({
      ...section,
      body: () => markupOf(blocks),
    })),
  ];
  return summaryPage({
    title: `${headline} · ${look.word}: ${reason}`,
    look,
    addedStyle: style + countBarsStyle,
    banner: html`<header class="banner ${look.tone}">
<p class="eyebrow">${parentLink(parent)}Faultline · ${prose(origin)}</p>
${titledVerdict(conclusion, headline, reason)}
${markupOf([...adviceLines(document), ...lead])}
${next && html`<p class="next"><strong>Next</strong>: ${code(withNpx(next))}</p>`}
${warningList(warnings.map((text) => shortened(text, 600)))}
</header>`,
    sections: sections.flatMap((section) => renderSection(section)?.markup ?? []),
    footer: 'The linked reports are in directories next to this file.',
  });
}

function testList(tests: readonly TestRow[]): Html | undefined {
  const rows = failedFirst(tests).map((row, i) => {
    const { look, name, scope, time, run, failures } = row;
    const note = fullNote(row);
    const failure = markupOf(failures);
    return html`<li><div class="row">${badge(look)} <strong>${inline([{ run, text: name }])}</strong> <span>${prose(scope)}</span> <span class="quiet">${time}</span></div>
${markupOf([note !== look.word && note])}${failure && folded('What happened', failure, i === 0)}</li>`;
  });
  return rows.length === 0 ? undefined : html`<ul class="plain tests">${rows}</ul>`;
}

/** Undefined if there is nothing to show. */
function markupOf(blocks: Blocks): Html | undefined {
  const shown = blocksFor('page', blocks).flatMap((block) => blockMarkup(block) ?? []);
  return shown.length === 0 ? undefined : html`${shown.map((each) => html`${each}\n`)}`;
}

function blockMarkup(block: Block): Html | undefined {
  switch (block.kind) {
    case 'paragraph':
      return html`<p${block.isQuiet ? html` class="quiet"` : undefined}>${sentence(block.text)}</p>`;
    case 'list':
      return html`<ul>${block.rows.map((item) => html`<li>${inline(item)}</li>`)}</ul>`;
    case 'facts':
      return factList(Object.entries(block.facts));
    case 'statuses':
      return statusList(block.subject, block.rows);
    case 'command':
      return html`<h4>${block.label}</h4>${commandBlock(block.text)}`;
    case 'report':
      return html`<p><a href="${reportAddress(block.run)}">Open the report</a></p>`;
    case 'log':
      return html`<p>Log of ${prose(block.node)}:</p><pre tabindex="0"><bdi>${block.lines.join('\n')}</bdi></pre>`;
    case 'picture':
      return block.draw();
    case 'details':
      return folded(inline(block.summary), html`${markupOf(block.blocks)}`);
    case 'entry':
      if (block.repeatsRow) return markupOf(block.blocks);
      return html`<article><h3>${badge(block.look)} ${inline(block.title)}</h3>\n${markupOf(block.blocks)}</article>`;
  }
}

/** Text in pieces keeps its spelling, since it may begin with a name. */
function sentence(text: Text): Content {
  return typeof text === 'string' ? prose(asSentence(shortened(text, 2_000))) : inline(text);
}

function inline(text: Text): Content {
  return [text].flat().map((each) => {
    if (typeof each === 'string') return prose(shortened(each, 20_000));
    if ('code' in each) return code(shortened(each.code, 200));
    const { run, text: label = 'its report' } = each;
    return run === undefined ? prose(label) : html`<a href="${reportAddress(run)}">${prose(label)}</a>`;
  });
}

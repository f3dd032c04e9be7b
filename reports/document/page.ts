// Renders a document as report.html.

import { type Content, code, commandBlock, type Html, html, prose } from '../html/escape.ts';
import { factList } from '../html/fact-list.ts';
import { folded } from '../html/folded.ts';
import { badge, conclusionLooks } from '../html/icons.ts';
import { reportAddress, summaryPage } from '../html/page.ts';
import { countBarsStyle } from '../html/pictures/count-bars.ts';
import { renderSection } from '../html/section.ts';
import { statusList } from '../html/status-list.ts';
import { table } from '../html/table.ts';
import { titledVerdict } from '../html/verdict-heading.ts';
import { asSentence } from '../model/describe-violation.ts';
import { shortened } from '../text/safe-text.ts';
import { type Block, type Blocks, blocksFor, type Document, type Text } from './document.ts';

const style = `a:has(.badge){display:inline-block;margin:3px 6px 3px 0;text-decoration:none}
article+article{border-top:1px solid var(--border);margin-top:14px}
article h3,article p,summary,details p{overflow-wrap:anywhere}
article h3{margin-top:14px}
article h4{margin-top:10px}
details details{margin:2px 0 2px 18px}
`;

export function pageText(document: Document): string {
  const { conclusion, headline, reason, origin, remarks, lead } = document;
  const look = conclusionLooks[conclusion];
  const warnings = remarks.map((text) => html`<li>${prose(shortened(text, 600))}</li>`);
  return summaryPage({
    title: `${headline} · ${look.word}: ${reason}`,
    look,
    addedStyle: style + countBarsStyle,
    banner: html`<header class="banner ${look.tone}">
<p class="eyebrow">Faultline · ${prose(origin)}</p>
${titledVerdict(conclusion, headline, reason)}
${warnings.length === 0 ? undefined : html`<ul class="warnings">${warnings}</ul>`}
${markupOf(lead)}
</header>`,
    sections: document.sections.flatMap(
      ({ blocks, ...section }) => renderSection({ ...section, body: () => markupOf(blocks) })?.markup ?? [],
    ),
    footer: 'The linked reports are in directories next to this file.',
  });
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
    case 'table': {
      const rows = block.rows.map((row) => row.map(inline));
      return table(block.caption, block.columns, rows, { captioned: false, stacked: true });
    }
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
    const { run, text: label = 'its report', badge: look } = each;
    const content = look === undefined ? prose(label) : badge(look);
    const name = look && html` aria-label="${label}"`;
    return run === undefined ? content : html`<a href="${reportAddress(run)}"${name}>${content}</a>`;
  });
}

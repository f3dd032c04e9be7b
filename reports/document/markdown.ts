// Renders a document as summary.md, for the CI job page.

import { codeBlock, escapedMarkdown, fittingMarkdown, inCode, verdictIcons } from '../files/markdown-text.ts';
import { byUrgency } from '../html/status-list.ts';
import { type Column, titleOf } from '../html/table.ts';
import { safeLine, shortened } from '../text/safe-text.ts';
import { type Block, type Document, firstEntries, joinText, partsFor, type Text } from './document.ts';

const maxEntries = 20;
const icons = { bad: '❌', info: '❔', good: '✅', plain: '➖' } as const;

export function markdownText(document: Document): string {
  const { conclusion, sentence, reason, remarks, lead, sections, directory } = document;
  return fittingMarkdown([
    `## ${verdictIcons[conclusion]} ${markup(sentence)}`,
    ...(sentence.includes(reason) ? [] : [markup(reason)]),
    ...remarks.map(([label, text]) => markup(`${label}: ${text}`)),
    ...paragraphsOf(lead, directory),
    ...partsFor('ci', sections).flatMap(({ title, blocks }) => {
      const paragraphs = paragraphsOf(firstEntries(blocks, maxEntries), directory);
      return paragraphs.length === 0 ? [] : [`### ${markup(title)}`, ...paragraphs];
    }),
  ]);
}

function paragraphsOf(blocks: readonly Block[], directory: string): readonly string[] {
  return partsFor('ci', blocks).flatMap((block): string | readonly string[] => {
    switch (block.kind) {
      case 'paragraph':
        return markup(block.text, directory);
      case 'list':
        return block.items.map((item) => `- ${markup(item, directory)}`).join('\n');
      case 'facts':
        return markup(block.facts.map(([name, value]) => `${name}: ${value}`).join(' · '));
      case 'statuses': {
        const rows = Object.values(byUrgency(block.rows)).flat();
        const cells = rows.map(({ name, look, detail }) => [
          name,
          `${icons[look.tone]} ${look.word}`,
          detail,
        ]);
        return table([block.caption, 'Status', 'Result'], cells);
      }
      case 'table':
        return table(block.columns, block.rows);
      case 'command':
        return `${markup(block.label)}: ${inCode(block.portable ?? block.text)}`;
      case 'report':
        return `Report: ${inCode(`${directory}/${block.run}/report.html`)}`;
      case 'log':
        return [markup(`Log of ${block.node}:`), codeBlock(block.lines.map(safeLine))];
      case 'details':
        return paragraphsOf(block.blocks, directory);
      case 'entry':
        return [
          `#### ${icons[block.look.tone]} ${markup(block.title)}`,
          ...paragraphsOf(block.blocks, directory),
        ];
      case 'picture':
        return [];
    }
  });
}

/** Without the columns that have only badges. */
function table(columns: readonly Column[], rows: readonly (readonly Text[])[]): string {
  const cells = rows.map((row) => row.map((cell) => markup(joinText(cell, '.'))));
  const line = (row: readonly string[]): string =>
    `| ${row.filter((_, i) => cells.some((each) => each[i] !== '')).join(' | ')} |`;
  return [columns.map(titleOf), columns.map(() => '---'), ...cells].map(line).join('\n');
}

function markup(text: Text, directory = '.'): string {
  // Escaping trims a piece, but its spaces separate it from the next.
  const words = (each: string): string =>
    shortened(each, 2_000)
      .replace(/\S(?:.*\S)?/s, escapedMarkdown)
      .replaceAll(/\s+/g, ' ');
  return joinText(text, directory, words, inCode).trim();
}

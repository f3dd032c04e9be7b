// Renders a document as summary.md, for the CI job page.

import { codeBlock, escapedMarkdown, fittingMarkdown, inCode, verdictIcons } from '../files/markdown-text.ts';
import { byUrgency, statusLooks } from '../html/status-list.ts';
import { type Column, titleOf } from '../html/table.ts';
import { safeLine, shortened } from '../text/safe-text.ts';
import { type Blocks, besideVerdict, blocksFor, type Document, joinText, type Text } from './document.ts';

const icons = { bad: '❌', info: '❔', good: '✅', plain: '➖' } as const;

export function markdownText(document: Document): string {
  const { conclusion, sentence, sections, directory } = document;
  return fittingMarkdown([
    `## ${verdictIcons[conclusion]} ${words(sentence)}`,
    ...paragraphsOf(besideVerdict(document), directory),
    ...sections.flatMap(({ title, blocks }) => {
      const paragraphs = paragraphsOf(blocks, directory);
      return paragraphs.length === 0 ? [] : [`### ${words(title)}`, ...paragraphs];
    }),
  ]);
}

function paragraphsOf(blocks: Blocks, directory: string): readonly string[] {
  const markup = (text: Text): string => joinText(text, directory, words, inCode).trim();
  return blocksFor('ci', blocks).flatMap((block): string | readonly string[] => {
    switch (block.kind) {
      case 'paragraph':
        return markup(block.text);
      case 'list':
        return block.rows.map((item) => `- ${markup(item)}`).join('\n');
      case 'facts':
        return table(Object.keys(block.facts), [Object.values(block.facts).map(String)]);
      case 'statuses': {
        const rows = Object.values(byUrgency(block.rows)).flat();
        const cells = rows.map((row) => [
          row.name,
          `${icons[statusLooks[row.status].tone]} ${row.status}`,
          row.detail,
        ]);
        return table([block.subject, 'Status', 'Result'], cells);
      }
      case 'table':
        return table(block.columns, block.rows);
      case 'command':
        return markup([`${block.label}: `, { code: block.portable ?? block.text }]);
      case 'report':
        return markup(['Report: ', { run: block.run }]);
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
  const cells = rows.map((row) => row.map((cell) => words(joinText(cell, '.'))));
  const line = (row: readonly string[]): string =>
    `| ${row.filter((_, i) => cells.some((each) => each[i] !== '')).join(' | ')} |`;
  return [columns.map(titleOf), columns.map(() => '---'), ...cells].map(line).join('\n');
}

/** Keeps a space at either end, which separates it from the next piece. */
function words(text: string): string {
  return shortened(text.replaceAll(/\s+/g, ' '), 2_000).replace(/\S(?:.*\S)?/, escapedMarkdown);
}

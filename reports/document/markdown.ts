// Renders a document as summary.md, for the CI job page.

import { codeBlock, escapedMarkdown, fittingMarkdown, inCode, verdictIcons } from '../files/markdown-text.ts';
import { byUrgency, statusLooks } from '../html/status-list.ts';
import { safeLine, shortened } from '../text/safe-text.ts';
import {
  adviceLines,
  type Blocks,
  besideVerdict,
  blocksFor,
  type Document,
  failedFirst,
  fullNote,
  joinText,
  type TestRow,
  type Text,
  textSections,
} from './document.ts';

const icons = { bad: '❌', info: '❔', good: '✅', plain: '➖' } as const;

const maxTests = 50;

export function markdownText(document: Document): string {
  const { conclusion, sentence, tests, directory } = document;
  return fittingMarkdown([
    `## ${verdictIcons[conclusion]} ${words(sentence)}`,
    ...paragraphsOf([...besideVerdict(document), ...adviceLines(document)], directory),
    ...(tests.length === 0 ? [] : testTable(tests)),
    ...textSections(document).flatMap(({ title, blocks }) => {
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

function testTable(tests: readonly TestRow[]): readonly string[] {
  const rows = failedFirst(tests)
    .slice(0, maxTests)
    .map((row) => [
      `${icons[row.look.tone]} ${row.name}`,
      row.scope,
      fullNote(row) ?? row.look.word,
      row.time ?? '',
    ]);
  const more = tests.length > maxTests ? [`${tests.length - maxTests} more in the report.`] : [];
  return [table(['Test', 'What it ran', 'Result', 'Time'], rows), ...more];
}

function table(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  const cells = rows.map((row) => row.map(words));
  return [columns, columns.map(() => '---'), ...cells].map((row) => `| ${row.join(' | ')} |`).join('\n');
}

/** Keeps a space at either end, which separates it from the next piece. */
function words(text: string): string {
  return shortened(text.replaceAll(/\s+/g, ' '), 2_000).replace(/\S(?:.*\S)?/, escapedMarkdown);
}

// Renders a document as plain text: short and in 80 columns for a terminal, and complete for junit.xml.

import { junitXml } from '../files/junit-xml.ts';
import { byUrgency, metText, type StatusRow, statusLooks } from '../html/status-list.ts';
import { safeLine, shortened, singleLine } from '../text/safe-text.ts';
import { textTable } from '../text/text-table.ts';
import { wrappedText } from '../text/wrap-text.ts';
import { type Blocks, besideVerdict, blocksFor, type Document, joinText, type Text } from './document.ts';

const layouts = {
  terminal: { medium: 'terminal', width: 80, maxLength: 400, maxFailed: 8, maxMet: 6 },
  ci: { medium: 'ci', width: Infinity, maxLength: 2_000, maxFailed: Infinity, maxMet: Infinity },
} as const;

const marks = { bad: '✗', info: '?', good: '✓', plain: '-' } as const;

type Layout = (typeof layouts)[keyof typeof layouts] & { readonly directory: string };

/** A terminal is read from the bottom, so everything comes in reverse order. Has no trailing newline. */
export function terminalText(document: Document): string {
  const { directory, sentence } = document;
  const layout = { ...layouts.terminal, directory };
  const verdict = [
    wrappedText(safeLine(sentence), layout.width),
    `Report: ${singleLine(directory)}/report.html`,
  ];
  const paragraphs = [
    verdict,
    linesOf(besideVerdict(document).toReversed(), layout),
    ...sectionsOf(document, layout),
  ];
  return paragraphs
    .reduce((below, lines) => (lines.length === 0 ? below : [...lines, '', ...below]))
    .join('\n');
}

/** JUnit has no place for text about all of its test cases, so the output of the first one has the whole document. */
export function junitText(document: Document): string {
  const layout = { ...layouts.ci, directory: document.directory };
  const whole = [
    linesOf([document.sentence, ...besideVerdict(document)], layout),
    ...sectionsOf(document, layout),
  ];
  const runs = document.cases.map(({ result, blocks = [], ...run }, i) => {
    const lines = linesOf(blocks, layout);
    const output = [...(i === 0 ? whole.flat() : []), ...(result ? [] : lines)].join('\n');
    return {
      ...run,
      output,
      ...(result && { result: { ...result, text: lines.join('\n') || result.message } }),
    };
  });
  return junitXml(runs, document);
}

function sectionsOf({ sections }: Document, layout: Layout): readonly (readonly string[])[] {
  return sections.map(({ title, blocks }) => {
    const lines = linesOf(blocks, layout, '  ');
    return lines.length === 0 ? [] : [`${title}:`, ...lines];
  });
}

function linesOf(blocks: Blocks, layout: Layout, indent = ''): readonly string[] {
  const { medium, directory, width, maxLength } = layout;
  const line = (text: Text): string =>
    safeLine(joinText(text, directory, (each) => shortened(each, maxLength)));
  const wrapped = (text: Text, marker = ''): string => wrappedText(indent + marker + line(text), width);
  return blocksFor(medium, blocks).flatMap((block): string | readonly string[] => {
    switch (block.kind) {
      case 'paragraph':
        return wrapped(block.text);
      case 'list':
        return block.rows.map((item) => wrapped(item, '- '));
      case 'facts':
        return Object.entries(block.facts).map(([name, value]) => wrapped(`${name}: ${value}`));
      case 'statuses':
        return statusLines(block.rows, layout).map((text) => wrapped(text));
      case 'table': {
        const cells = block.rows.map((row) => row.map(line));
        return textTable(cells, 30).map((row) =>
          wrappedText(indent + row, width - 4).replaceAll('\n', '\n    '),
        );
      }
      case 'command':
        return `${indent}${block.label}: ${singleLine((medium === 'ci' && block.portable) || block.text)}`;
      case 'report':
        return `${indent}Report: ${singleLine(`${directory}/${block.run}`)}/report.html`;
      case 'log':
        return [wrapped(`Log of ${block.node}:`), ...block.lines.map((text) => `${indent}> ${line(text)}`)];
      case 'details':
        return linesOf(block.blocks, layout, indent);
      case 'entry':
        return [
          wrapped(block.title, `${marks[block.look.tone]} `),
          ...linesOf(block.blocks, layout, `${indent}  `),
        ];
      case 'picture':
        return [];
    }
  });
}

/** If something failed, the items that are met share a line. Those that were not checked are never cut off. */
function statusLines(rows: readonly StatusRow[], { maxFailed, maxMet }: Layout): readonly string[] {
  const { failed, met, others } = byUrgency(rows);
  const lineOf = ({ name, status, detail, brief = `(${detail})` }: StatusRow): string =>
    `${marks[statusLooks[status].tone]} ${name}: ${status} ${brief}`;
  return [
    ...failed.slice(0, maxFailed).map(lineOf),
    ...(failed.length > maxFailed ? [`${failed.length - maxFailed} more in the report.`] : []),
    ...(failed.length === 0 || met.length === 0
      ? met.map(({ name, detail }) => `${marks.good} ${name}: ${detail}`)
      : [`${marks.good} ${met.length} met: ${metText(met, maxMet)}`]),
    ...others.map(lineOf),
  ];
}

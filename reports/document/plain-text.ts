// Renders a document as plain text: short and in 80 columns for a terminal, and complete for junit.xml.

import { junitXml } from '../files/junit-xml.ts';
import { byUrgency, type StatusRow, statusLooks } from '../html/status-list.ts';
import { safeLine, shortened, singleLine } from '../text/safe-text.ts';
import { wrappedText } from '../text/wrap-text.ts';
import {
  adviceLines,
  type Blocks,
  besideVerdict,
  blocksFor,
  type Document,
  type DocumentSection,
  joinText,
  type Medium,
  type TestRow,
  type Text,
  textSections,
} from './document.ts';

const screenWidth = 80;
const maxNameWidth = 45;

const marks = { bad: '✗', info: '?', good: '✓', plain: '-' } as const;

interface Layout {
  readonly medium: Medium;
  readonly directory: string;
  readonly width: number;
  readonly maxLength: number;
}

export interface TerminalOptions {
  readonly medium?: 'terminal' | 'log';
  /** The ids of the rows that were printed when their tests ended. */
  readonly printed?: ReadonlySet<string>;
}

/** A terminal is read from the bottom, so the verdict comes last. Has no trailing newline. */
export function terminalText(document: Document, { medium = 'log', printed }: TerminalOptions = {}): string {
  const { directory, sentence, tests, next } = document;
  const layout = { medium, directory, width: screenWidth, maxLength: 600 };
  const rows = tests.filter(({ id, time }) => time !== undefined && !printed?.has(id));
  const verdict = [
    wrappedText(safeLine(sentence), screenWidth),
    ...linesOf(adviceLines(document), layout),
    `Report: ${singleLine(directory)}/report.html`,
    ...(next === undefined ? [] : [`Next:   ${singleLine(next)}`]),
  ];
  const paragraphs = [
    ...sectionsOf(textSections(document), layout),
    linesOf(besideVerdict(document).toReversed(), layout),
    verdict,
  ];
  const rest = paragraphs.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines]));
  return [...rows.map((row) => rowText(row, tests)), ...rest.slice(tests.length === 0 ? 1 : 0)].join('\n');
}

/** `all` are the rows with which it lines up. */
export function rowText({ look, name, scope, time = '', note }: TestRow, all: readonly TestRow[]): string {
  const nameWidth = Math.min(
    maxNameWidth,
    all.reduce((max, row) => Math.max(max, row.name.length), 0),
  );
  const start = `  ${marks[look.tone]} ${safeLine(name).padEnd(nameWidth)}`;
  const end = `${safeLine(scope)} (${time})`;
  const lines =
    start.length + end.length + 2 <= screenWidth ? [`${start}  ${end}`] : [start.trimEnd(), `      ${end}`];
  return wrappedText(
    [...lines, ...(note === undefined ? [] : [`      ${safeLine(note)}`])].join('\n'),
    screenWidth,
  );
}

/** JUnit has no place for text about all of its test cases, so the output of the first one has the whole document. */
export function junitText(document: Document): string {
  const layout: Layout = { medium: 'ci', directory: document.directory, width: Infinity, maxLength: 2_000 };
  const whole = [
    linesOf([document.sentence, ...besideVerdict(document), ...adviceLines(document)], layout),
    ...sectionsOf([...textSections(document), ...document.details], layout),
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

function sectionsOf(sections: readonly DocumentSection[], layout: Layout): readonly (readonly string[])[] {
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
        return statusLines(block.rows).map((text) => wrapped(text));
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

function statusLines(rows: readonly StatusRow[]): readonly string[] {
  const { failed, met, others } = byUrgency(rows);
  const lineOf = ({ name, status, detail }: StatusRow): string =>
    `${marks[statusLooks[status].tone]} ${name}: ${status} (${detail})`;
  const held = met.map(({ name, detail }) => `${marks.good} ${name}: ${detail}`);
  return [...failed.map(lineOf), ...held, ...others.map(lineOf)];
}

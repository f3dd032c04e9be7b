// Renders a document as plain text: short and in 80 columns for a terminal, and complete for junit.xml.

import { junitXml } from '../files/junit-xml.ts';
import { byUrgency, type StatusRow } from '../html/status-list.ts';
import { capitalized } from '../model/describe-violation.ts';
import { safeLine, shortened, singleLine } from '../text/safe-text.ts';
import { textTable } from '../text/text-table.ts';
import { wrappedText } from '../text/wrap-text.ts';
import {
  type Block,
  type Document,
  type DocumentSection,
  firstEntries,
  joinText,
  partsFor,
  type Text,
} from './document.ts';

const limits = {
  terminal: { width: 80, maxLength: 400, maxEntries: 5, maxFailed: 8, maxMet: 6 },
  ci: { width: Infinity, maxLength: 2_000, maxEntries: 20, maxFailed: 200, maxMet: 200 },
} as const;

const marks = { bad: '✗', info: '?', good: '✓', plain: '-' } as const;

interface Layout {
  readonly medium: keyof typeof limits;
  readonly directory: string;
  readonly indent: string;
}

/** A terminal is read from the bottom, so the sections come in reverse order. Has no trailing newline. */
export function terminalText(document: Document): string {
  const { directory, sentence, reason } = document;
  const layout = { medium: 'terminal', directory, indent: '' } as const;
  const wrapped = (text: string): string => wrappedText(safeLine(text), limits.terminal.width);
  const paragraphs = [
    ...partsFor('terminal', document.sections)
      .toReversed()
      .map((section) => sectionLines(section, layout)),
    document.remarks.map(([label, text]) => wrapped(`${label}: ${text}`)),
    [
      ...blockLines(document.lead, layout),
      ...(sentence.includes(reason) ? [] : [wrapped(capitalized(reason))]),
    ],
    [wrapped(sentence), `Report: ${singleLine(directory)}/report.html`],
  ];
  return paragraphs
    .flatMap((lines) => (lines.length === 0 ? [] : `\n${lines.join('\n').trimEnd()}`))
    .join('\n');
}

/** JUnit has no place for text about all of its test cases, so the output of the first one has the whole document. */
export function junitText(document: Document): string {
  const { directory, sentence, reason, remarks, lead, sections, cases, part } = document;
  const layout = { medium: 'ci', directory, indent: '' } as const;
  const whole = [
    ...[sentence, ...(sentence.includes(reason) ? [] : [reason])].map(safeLine),
    ...remarks.map(([label, text]) => safeLine(`${label}: ${text}`)),
    ...blockLines(lead, layout),
    ...partsFor('ci', sections).flatMap((section) => sectionLines(section, layout)),
  ];
  const runs = cases.map(({ result, blocks, ...run }, i) => {
    const lines = blockLines(blocks, layout);
    return {
      ...run,
      ...(result && { result: { ...result, text: lines.join('\n') || result.message } }),
      output: [...(result ? [] : lines), ...(i === 0 ? whole : [])].join('\n'),
    };
  });
  return junitXml(runs, part);
}

function sectionLines({ title, blocks }: DocumentSection, layout: Layout): readonly string[] {
  const lines = blockLines(firstEntries(blocks, limits[layout.medium].maxEntries), {
    ...layout,
    indent: '  ',
  });
  return lines.length === 0 ? [] : [`${title}:`, ...lines];
}

function blockLines(blocks: readonly Block[], layout: Layout): readonly string[] {
  const { medium, directory, indent } = layout;
  const { width, maxLength } = limits[medium];
  const wrapped = (text: Text, marker = ''): string =>
    wrappedText(
      indent + marker + safeLine(joinText(text, directory, (each) => shortened(each, maxLength), String)),
      width,
    );
  return partsFor(medium, blocks).flatMap((block): string | readonly string[] => {
    switch (block.kind) {
      case 'paragraph':
        return wrapped(block.text);
      case 'list':
        return block.items.map((item) => wrapped(item, '- '));
      case 'facts':
        return wrapped(block.facts.map(([name, value]) => `${name}: ${value}`).join('; '));
      case 'statuses':
        return statusLines(block.rows, medium).map(([mark, text]) => wrapped(text, `${mark} `));
      case 'table':
        return textTable(
          block.rows.map((row) => row.map((cell) => safeLine(joinText(cell, directory)))),
          30,
        ).map((line) => wrappedText(indent + line, width - 4).replaceAll('\n', '\n    '));
      case 'command':
        return `${indent}${block.label}: ${singleLine((medium === 'ci' && block.portable) || block.text)}`;
      case 'report':
        return `${indent}Report: ${singleLine(`${directory}/${block.run}`)}/report.html`;
      case 'log':
        return [`Log of ${block.node}:`, ...block.lines.map((line) => `> ${line}`)].map(
          (line) => indent + safeLine(line),
        );
      case 'details':
        return blockLines(block.blocks, layout);
      case 'entry':
        return [
          wrapped(block.title, `${marks[block.look.tone]} `),
          ...blockLines(block.blocks, { ...layout, indent: `${indent}  ` }),
        ];
      case 'picture':
        return [];
    }
  });
}

/** The items that are met share a line. Those that were not checked are never cut off. */
function statusLines(
  rows: readonly StatusRow[],
  medium: Layout['medium'],
): readonly (readonly [string, string])[] {
  const { maxFailed, maxMet } = limits[medium];
  const { failed, met, others } = byUrgency(rows);
  const lineOf = ({ name, look, detail }: StatusRow) =>
    [marks[look.tone], `${name}: ${look.word} (${shortened(detail, 200)})`] as const;
  const names = [...met.slice(0, maxMet).map(({ name }) => name), ...(met.length > maxMet ? ['…'] : [])];
  return [
    ...failed.slice(0, maxFailed).map(lineOf),
    ...(failed.length > maxFailed
      ? [[' ', `${failed.length - maxFailed} more in the report.`] as const]
      : []),
    ...(met.length === 0 ? [] : [[marks.good, `${met.length} met: ${names.join('; ')}`] as const]),
    ...others.map(lineOf),
  ];
}

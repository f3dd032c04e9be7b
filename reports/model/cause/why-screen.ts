// Lays out the answer of `why` so that it fits on one screen. The report has the evidence that does not fit.

import { safeLine } from '../../text/safe-text.ts';
import { wrappedText } from '../../text/wrap-text.ts';
import { asSentence } from '../violation/describe-violation.ts';
import type { CauseSteps } from './cause-sentence.ts';
import type { Paragraph } from './evidence-lines.ts';

/** A terminal of 80 by 24, without an empty line above and the next prompt. Every output has the same evidence, whatever its size. */
const screen = { columns: 80, rows: 22 };
/** The most telling paragraph has this many items even if the steps have filled the screen. */
const minFirstItems = 2;

export interface WhyAnswer extends CauseSteps {
  readonly heading: string;
  /** Sentences about what the reruns have shown. */
  readonly notes: readonly string[];
  /** The most telling first. */
  readonly evidence: readonly Paragraph[];
  /** The report and the commands, each with its label. */
  readonly footer: readonly string[];
}

export function renderAnswer(answer: WhyAnswer, width: number): string {
  const fits = (evidence: readonly Paragraph[]): boolean =>
    countRows(render({ ...answer, evidence }, screen.columns)) <= screen.rows;
  const shown: Paragraph[] = [];
  for (const paragraph of answer.evidence) {
    const isFirst = shown.length === 0;
    const versions = listVersions(paragraph, isFirst ? minFirstItems : 1);
    const version =
      versions.find((each) => fits([...shown, each])) ?? (isFirst ? versions.at(-1) : undefined);
    if (version !== undefined) shown.push(version);
  }
  return render({ ...answer, evidence: shown }, width);
}

/** The paragraph with ever fewer items. */
function listVersions(paragraph: Paragraph, minItems: number): readonly Paragraph[] {
  const { text, items, endsWithCause } = paragraph;
  const versions = [paragraph];
  for (let count = items.length - 1; count >= minItems; count--)
    versions.push({ text, items: endsWithCause ? ['  …', ...items.slice(-count)] : items.slice(0, count) });
  return versions;
}

function render({ heading, steps, outcome, notes, evidence, footer }: WhyAnswer, width: number): string {
  const wrap = (text: string): string => wrappedText(safeLine(text), width);
  const numbered = steps.map((step, index) => hang(`${index + 1}. `.padStart(5), asSentence(step), width));
  const paragraphs = [
    [heading, ...numbered, wrap(asSentence(`Result: ${outcome}`))],
    notes.length === 0 ? [] : [wrap(notes.join(' '))],
    ...evidence.map(({ text, items }) => [wrap(text), ...items.map((item) => wrappedText(item, width))]),
    footer,
  ];
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n');
}

function hang(label: string, text: string, width: number): string {
  const indent = ' '.repeat(label.length);
  return label + wrappedText(safeLine(text), width - label.length).replaceAll('\n', `\n${indent}`);
}

/** A terminal breaks the lines that cannot be wrapped, such as paths. */
function countRows(text: string): number {
  return text
    .split('\n')
    .reduce((rows, line) => rows + Math.max(1, Math.ceil(line.length / screen.columns)), 0);
}

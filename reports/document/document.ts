// What a gate or a campaign reports, without any markup. Text is raw: each renderer in this directory escapes it for its own format.

import type { Conclusion } from '../../checkers/checklist.ts';
import type { LeftOut, RunCase } from '../files/junit-xml.ts';
import type { Html } from '../html/escape.ts';
import type { Look } from '../html/icons.ts';
import type { StatusRow } from '../html/status-list.ts';
import { givesReason } from '../model/verdict/sentence-parts.ts';

/** A `run` is a directory with a report, relative to the document's. Only the page has links, so other formats spell out a run without a text. */
export type Inline = { readonly code: string } | { readonly run: string | undefined; readonly text?: string };

export type Text = string | readonly (string | Inline)[];

/** `log` is standard output in a pipe, and `ci` stands for summary.md and junit.xml. */
export type Medium = 'terminal' | 'log' | 'ci' | 'page';

export const inFiles = { only: ['ci', 'page'] } as const;
/** For the lines that scripts look for. */
export const inLogsAndFiles = { only: ['log', 'ci', 'page'] } as const;
export const onPage = { only: ['page'] } as const;

export type Block = { readonly only?: readonly Medium[] } & Readonly<
  | { kind: 'paragraph'; text: Text; isQuiet?: boolean }
  | { kind: 'list'; rows: readonly Text[] }
  | { kind: 'facts'; facts: Readonly<Record<string, string | number>> }
  | { kind: 'statuses'; subject: string; rows: readonly StatusRow[] }
  /** `portable` replaces the command for readers on another machine. */
  | { kind: 'command'; label: string; text: string; portable?: string }
  | { kind: 'report'; run: string }
  | { kind: 'log'; node: string; lines: readonly string[] }
  /** Markup that only the page has. */
  | { kind: 'picture'; draw: () => Html | undefined }
  /** The page collapses these blocks. Other formats show them without the summary. */
  | { kind: 'details'; summary: Text; blocks: Blocks }
  /** A test or a finding, under its own heading. */
  | { kind: 'entry'; title: Text; look: Look; blocks: Blocks; repeatsRow?: true }
>;

/** A string is a paragraph. */
export type Blocks = readonly (Block | string | false | undefined)[];

/** One with nothing to show is omitted. */
export type DocumentSection = Readonly<{ id: string; title: string; blocks: Blocks; isFolded?: boolean }>;

/** A test, a saved finding or the campaign, in the list of a gate. */
export interface TestRow {
  /** Unique within the document. */
  readonly id: string;
  readonly isCampaign?: boolean;
  readonly look: Look;
  readonly name: string;
  /** Such as `sim: partition, kill`. */
  readonly scope: string;
  /** Absent if it did not run. */
  readonly time?: string | undefined;
  readonly note?: string | undefined;
  /** Follows the note on the page and in summary.md. */
  readonly detail?: string | undefined;
  readonly run?: string | undefined;
  /** Entries. The page has them inside the row, and other formats below the list. */
  readonly failures: Blocks;
}

/** A JUnit test case, whose text is that of its blocks. */
export interface DocumentCase extends Omit<RunCase, 'result' | 'output'> {
  readonly result?: Omit<NonNullable<RunCase['result']>, 'text'> | undefined;
  readonly blocks?: Blocks;
}

export interface Document {
  readonly directory: string;
  /** Such as `gate · 2 January 2026`. */
  readonly origin: string;
  readonly conclusion: Conclusion;
  /** What the result means for the system's users. */
  readonly headline: string;
  /** What the verdict rests on. */
  readonly reason: string;
  /** The verdict in one line, which contains the headline or the reason. */
  readonly sentence: string;
  /** Such as `part 1 of 2`, if other documents have the rest. */
  readonly part?: string | undefined;
  /** How much was tested. */
  readonly lead: Blocks;
  readonly tests: readonly TestRow[];
  /** The rest of the answer, which every format shows. */
  readonly answer: readonly DocumentSection[];
  /** What to change for a verdict. */
  readonly advice: readonly string[];
  /** The command to run next. */
  readonly next?: string | undefined;
  readonly warnings: readonly string[];
  /** Only the page and junit.xml have these. */
  readonly details: readonly DocumentSection[];
  readonly cases: readonly DocumentCase[];
  /** For junit.xml. The warnings or the details must say the same. */
  readonly leftOut?: readonly LeftOut[];
}

const maxEntries = { terminal: 5, log: 5, ci: 20, page: Infinity };

/** What the medium shows of them. Blocks without rows are left out, and so are too many entries. */
export function blocksFor(medium: Medium, blocks: Blocks): readonly Block[] {
  const shown = blocks
    .flatMap((each) => each || [])
    .map((each) => (typeof each === 'string' ? paragraph(each) : each))
    .filter((each) => (each.only?.includes(medium) ?? true) && (!('rows' in each) || each.rows.length > 0));
  const omitted = new Set<Block>(shown.filter(({ kind }) => kind === 'entry').slice(maxEntries[medium]));
  const more = omitted.size === 0 ? [] : [paragraph(`${omitted.size} more in the report.`)];
  return [...shown.filter((block) => !omitted.has(block)), ...more];
}

function paragraph(text: string): Block {
  return { kind: 'paragraph', text };
}

/** What the text formats show next to the verdict's line. */
export function besideVerdict({ sentence, reason, lead }: Document): Blocks {
  return [!givesReason(sentence, reason) && reason, ...lead];
}

export function adviceLines({ advice }: Document): readonly string[] {
  return advice.map((line) => `To get a verdict: ${line}`);
}

/** What the text formats show below the list of tests. */
export function textSections({ conclusion, tests, answer, warnings }: Document): readonly DocumentSection[] {
  // Each section has its own limit, so many failed tests hide no finding.
  const failuresOf = (isOfCampaign: boolean): Blocks =>
    failedFirst(tests).flatMap(({ isCampaign = false, failures }) =>
      isCampaign === isOfCampaign ? failures : [],
    );
  return [
    {
      id: 'failures',
      title: conclusion === 'violation' ? 'Failures' : 'Tests without a verdict',
      blocks: failuresOf(false),
    },
    {
      id: 'findings',
      title: conclusion === 'violation' ? 'Found by fuzzing' : 'Trials without a verdict',
      blocks: failuresOf(true),
    },
    ...answer,
    { id: 'warnings', title: 'Warnings', blocks: [{ kind: 'list', rows: warnings }] },
  ];
}

/** The note with its detail. */
export function fullNote({ note, detail }: TestRow): string | undefined {
  return detail === undefined ? note : `${note}; ${detail}`;
}

export function failedFirst(tests: readonly TestRow[]): readonly TestRow[] {
  return ['bad', 'info', 'good', 'plain'].flatMap((tone) => tests.filter(({ look }) => look.tone === tone));
}

type Spell = (text: string) => string;

/** The text without links. `directory` is the document's. */
export function joinText(text: Text, directory: string, words: Spell = String, code: Spell = String): string {
  const pieces = [text].flat().map((each) => {
    if (typeof each === 'string') return words(each);
    if ('code' in each) return code(each.code);
    return each.text === undefined ? code(`${directory}/${each.run}/report.html`) : words(each.text);
  });
  return pieces.join('');
}

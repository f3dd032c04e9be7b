// What a gate or a campaign reports, without any markup. Text is raw: each renderer in this directory escapes it for its own format.

import type { Conclusion } from '../../harness/run/finished-run.ts';
import type { RunCase } from '../files/junit-xml.ts';
import type { Html } from '../html/escape.ts';
import type { Look } from '../html/icons.ts';
import type { StatusRow } from '../html/status-list.ts';
import type { Column } from '../html/table.ts';

/** A `run` is a directory with a report, relative to the document's. Only the page has badges and links, so other formats spell out a run without a text. */
export type Inline =
  | string
  | { readonly code: string }
  | { readonly run: string }
  | { readonly text: string; readonly run: string | undefined }
  | { readonly badge: Look; readonly label: string; readonly run: string | undefined };

export type Text = string | readonly Inline[];

/** `ci` stands for summary.md and junit.xml. */
export type Medium = 'terminal' | 'ci' | 'page';

export interface Part {
  /** Default: everywhere. It is for details, and never for a violation or for what was left out. */
  readonly only?: readonly Medium[];
}

export const inFiles = { only: ['ci', 'page'] } as const satisfies Part;
export const onPage = { only: ['page'] } as const satisfies Part;

export type Block = Part &
  (
    | { readonly kind: 'paragraph'; readonly text: Text; readonly isQuiet?: boolean }
    | { readonly kind: 'list'; readonly items: readonly Text[] }
    | { readonly kind: 'facts'; readonly facts: readonly (readonly [name: string, value: string])[] }
    | { readonly kind: 'statuses'; readonly caption: string; readonly rows: readonly StatusRow[] }
    | {
        readonly kind: 'table';
        readonly caption: string;
        readonly columns: readonly Column[];
        readonly rows: readonly (readonly Text[])[];
      }
    /** `portable` replaces the command for readers on another machine. */
    | { readonly kind: 'command'; readonly label: string; readonly text: string; readonly portable?: string }
    | { readonly kind: 'report'; readonly run: string }
    | { readonly kind: 'log'; readonly node: string; readonly lines: readonly string[] }
    | { readonly kind: 'picture'; readonly draw: () => Html | undefined }
    /** The page collapses these blocks. Other formats show them without the summary. */
    | { readonly kind: 'details'; readonly summary: Text; readonly blocks: readonly Block[] }
    | Entry
  );

/** A test, a finding or an event, under its own heading. */
export interface Entry {
  readonly kind: 'entry';
  readonly title: Text;
  readonly look: Look;
  readonly blocks: readonly Block[];
}

/** One without blocks is omitted. */
export interface DocumentSection extends Part {
  readonly id: string;
  readonly title: string;
  readonly blocks: readonly Block[];
  readonly isFolded?: boolean;
}

/** A JUnit test case, whose text is that of its blocks. */
export interface DocumentCase extends Omit<RunCase, 'result' | 'output'> {
  readonly result?: Omit<NonNullable<RunCase['result']>, 'text'> | undefined;
  readonly blocks: readonly Block[];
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
  readonly remarks: readonly (readonly [label: string, text: string])[];
  /** What stands beside the verdict. */
  readonly lead: readonly Block[];
  /** The most important first. */
  readonly sections: readonly DocumentSection[];
  readonly cases: readonly DocumentCase[];
}

export function paragraph(text: Text, more: Part & { readonly isQuiet?: boolean } = {}): Block {
  return { kind: 'paragraph', text, ...more };
}

export function command(label: string, text: string): Block & { readonly kind: 'command' } {
  return { kind: 'command', label, text };
}

/** Nothing if there are no items. */
export function listOf(items: readonly Text[], part: Part = {}): readonly Block[] {
  return items.length === 0 ? [] : [{ kind: 'list', items, ...part }];
}

/** Nothing if the run was not saved. */
export function reportOf(run: string | undefined, part: Part = {}): readonly Block[] {
  return run === undefined ? [] : [{ kind: 'report', run, ...part }];
}

export function partsFor<Each extends Part>(medium: Medium, parts: readonly Each[]): readonly Each[] {
  return parts.filter(({ only }) => only?.includes(medium) ?? true);
}

/** The first entries, and a line that counts the others. */
export function firstEntries(blocks: readonly Block[], maxEntries: number): readonly Block[] {
  const omitted = new Set<Block>(blocks.filter(({ kind }) => kind === 'entry').slice(maxEntries));
  if (omitted.size === 0) return blocks;
  return [...blocks.filter((block) => !omitted.has(block)), paragraph(`${omitted.size} more in the report.`)];
}

/** The text without links and badges. `directory` is the document's. */
export function joinText(
  text: Text,
  directory: string,
  words = (each: string) => each,
  code = words,
): string {
  const pieceOf = (each: Inline): string => {
    if (typeof each === 'string') return words(each);
    if ('code' in each) return code(each.code);
    return 'badge' in each
      ? ''
      : 'text' in each
        ? words(each.text)
        : code(`${directory}/${each.run}/report.html`);
  };
  return [text].flat().map(pieceOf).join('');
}

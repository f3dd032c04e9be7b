// Compares what a page shows below a command with what the command prints. With FAULTLINE_UPDATE_DOCS, it rewrites the page instead.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { beginsAs, readPage, root, type Session, sessionsOf } from './documents.fixture.ts';

export const updatesDocs = process.env['FAULTLINE_UPDATE_DOCS'] !== undefined;

export interface ShownOutput extends Session {
  /** The page, from the root of the repository. */
  readonly source: string;
}

/** `ran` is the command that printed this, if the test added flags to the one on the page. */
export function expectShown(shown: ShownOutput, printed: string, ran = shown.command): void {
  if (updatesDocs && isWholeResult(shown)) rewritePage(shown, printed);
  else if (!matchesShown(shown, printed, ran)) expect.soft(printed, ran).toBe(shown.output);
}

export function matchesShown(shown: Session, printed: string, ran = shown.command): boolean {
  const { command, output } = shown;
  if (!isFaultline(command)) return beginsAs(printed, output.replace(/(?<=^sha256:)\w+/, '…'));
  if (!isWholeResult(shown)) return beginsAs(normalize(printed), normalize(output));
  if (ran === command && isSameEverywhere(shown)) return normalize(printed) === normalize(output);
  return outline(printed) === outline(output);
}

export function isFaultline(command: string): boolean {
  return /^(?:npx )?faultline /.test(command);
}

function isWholeResult({ command, output }: Session): boolean {
  return isFaultline(command) && !/(?:^|\s)…|…$/m.test(output);
}

/** In real time, each run differs. A simulated store's violation differs with the CPU and with the store's runtime. */
function isSameEverywhere({ command, output }: Session): boolean {
  if (/faultline (?:check|convert|init) | --dry-run/.test(`${command} `)) return true;
  const isSimulatedTest = /faultline test .*--env sim/.test(command);
  return isSimulatedTest && (/^VALID/m.test(output) || !/ --(?:system|bin) /.test(command));
}

/** Leaves out line breaks, run directories, and numbers with their units. The numbers of source lines stay. */
function normalize(text: string): string {
  return text
    .replaceAll(/ \\\n|\bnpx\s/g, ' ')
    .replaceAll(/\S*faultline-runs\/\S*/g, 'PATH')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/(?<!\.[a-z]+:\d*)\d+(?:[,.]\d+)*(?: m?s\b)?/g, 'N')
    .replaceAll(/ ?… ?/g, '…')
    .trim();
}

/** The first two words of the verdict, or else of the output, and the command that it suggests. */
function outline(output: string): string {
  const headline = /^(?:VALID|INVALID|UNKNOWN)\b.*/m.exec(output)?.[0] ?? output;
  const next = /^Next: +(?:npx )?(faultline \w+)/m.exec(output)?.[1];
  return [...normalize(headline).split(' ').slice(0, 2), next].join(' ');
}

function rewritePage({ source, command, output }: ShownOutput, printed: string): void {
  const page = readPage(source);
  const session = sessionsOf(page).find((each) => each.command.endsWith(command) && each.output === output);
  if (session === undefined) throw new Error(`${source} does not have \`${command}\` with this output`);
  const whole = (text: string): string => `$ ${session.typed}\n${text}`.trimEnd();
  const trimmed = printed.replace(/^\n+/, '').replaceAll(/ +$/gm, '');
  writeFileSync(
    join(root, source),
    page.text.replace(whole(output), () => whole(trimmed)),
  );
}

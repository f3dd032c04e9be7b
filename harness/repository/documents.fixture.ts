// The documents for users as data: pages, their links, and the examples with what they print.

import { readdirSync, readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../..', import.meta.url));

export interface Page {
  /** From the root of the repository. */
  readonly path: string;
  readonly text: string;
  readonly blocks: readonly Block[];
  /** The text without its code blocks. */
  readonly prose: string;
}

/** A fenced code block, or a file in docs/examples that the page links to. */
export interface Block {
  readonly language: string;
  readonly text: string;
  /** The file that an example stands for, as named in the line before the block or in its first comment. */
  readonly file?: string;
}

/** A command of a `console` block, and the text below it. */
export interface Session {
  readonly command: string;
  readonly output: string;
}

const fence = /^ *```(\w*)\n(.*?)^ *```$/gms;

export function readPages(): readonly Page[] {
  const names = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.md'),
  );
  return ['README.md', ...names.map((name) => `docs/${name}`)].map(readPage);
}

/** The READMEs beside the code that the package includes. */
export function readDetailPages(): readonly Page[] {
  const { files } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { files: string[] };
  return files.filter((path) => path.endsWith('/README.md')).map(readPage);
}

export function readPage(path: string): Page {
  return parsePage(path, readFileSync(join(root, path), 'utf8'));
}

/** Splits a page at its second-level headings. The path of each section ends with the anchor of its heading. */
export function sectionsOf({ path, text }: Page): readonly Page[] {
  return text.split(/^(?=## )/m).map((part) => {
    const section = parsePage(path, part);
    return { ...section, path: `${path}#${anchorsOf(section)[0]}` };
  });
}

/** Reads the section that a link such as `docs/gate.md#verdict` leads to. */
export function readSection(link: string): Page {
  const [path = ''] = link.split('#');
  const section = sectionsOf(readPage(path)).find((each) => each.path === link);
  if (section === undefined) throw new Error(`${link} is not a second-level heading`);
  return section;
}

function parsePage(path: string, text: string): Page {
  const blocks = [...text.matchAll(fence)].map(({ index, 1: language = '', 2: content = '' }): Block => {
    const before = text.slice(0, index).trimEnd().split('\n').at(-1) ?? '';
    const file =
      /`([\w.-]+\.\w+|Dockerfile)`:$/.exec(before)?.[1] ?? /^\/\/ ([\w.-]+\.\w+)\n/.exec(content)?.[1];
    return { language, text: content, ...(file === undefined ? {} : { file }) };
  });
  const prose = text.replaceAll(fence, '');
  return { path, text, blocks: [...linkedExamples(prose), ...blocks], prose };
}

function linkedExamples(prose: string): readonly Block[] {
  return [...prose.matchAll(/\]\((?:\.\.\/)?examples\/([\w.-]+)\)/g)].map(([, file = '']) => ({
    language: extname(file).slice(1),
    text: readFileSync(join(root, 'docs/examples', file), 'utf8'),
    file,
  }));
}

/** Relative links, `page.md#heading` included. */
export function linksOf({ prose }: Page): readonly string[] {
  return [...prose.matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, target = '']) => target)
    .filter((target) => !/^[a-z]+:/.test(target));
}

/** The anchors of a page's headings, as GitHub makes them. */
export function anchorsOf({ prose }: Page): readonly string[] {
  return [...prose.matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

/** `typed` is the command with its line breaks. */
export function sessionsOf({ blocks }: Page): readonly (Session & { readonly typed: string })[] {
  return blocks
    .filter(({ language }) => language === 'console')
    .flatMap(({ text }) => text.split(/^\$ /m).slice(1))
    .map((session) => {
      const end = session.search(/(?<! \\)\n/);
      const typed = session.slice(0, end);
      return { typed, command: joinedLines(typed), output: session.slice(end + 1).trimEnd() };
    });
}

/** Each call of the command line in a page, as words without `faultline`. */
export function callsOf({ blocks, prose }: Page): readonly (readonly string[])[] {
  const lines = blocks
    .filter(({ language }) => language === 'sh' || language === 'console' || language === 'yaml')
    .flatMap(({ text }) => joinedLines(text).split('\n'));
  const inline = [...prose.matchAll(/`([^`]+)`/g)].map(([, code = '']) => code);
  return [...lines, ...inline].flatMap((line) => {
    const call = /^(?:\$ |- run: )?(?:npx )?faultline ([^|>;&#]+)/.exec(line.trim())?.[1];
    return call === undefined ? [] : [call.trim().split(/\s+/)];
  });
}

/** Flags that the text names without a command. */
export function flagsOf({ prose }: Page): readonly string[] {
  return [...prose.matchAll(/`(--[a-z][a-z-]*)[^`]*`/g)].map(([, flag = '']) => flag);
}

/** Applies a `diff` block with one hunk. Throws unless the text has the hunk's old lines exactly once. */
export function applyDiff(text: string, diff: string): string {
  const before = diff.replaceAll(/^\+.*\n|^[- ]/gm, '');
  const after = diff.replaceAll(/^-.*\n|^[+ ]/gm, '');
  const parts = text.split(before);
  if (parts.length !== 2) throw new Error(`this diff does not apply:\n${diff}`);
  return parts.join(after);
}

function joinedLines(text: string): string {
  return text.replaceAll(/ \\\n\s*/g, ' ');
}

/** Whether the output begins as the document says, where `…` stands for any text. */
export function beginsAs(output: string, expected: string): boolean {
  const pattern = expected
    .split('…')
    .map((part) => part.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`))
    .join('[^]*?');
  return new RegExp(`^${pattern}`).test(output);
}

// Finds log lines that a system declares as forbidden, such as panics and failed assertions.

import { createReadStream } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { stableLine } from '../../core/process/crash-site.ts';
import type { ForbiddenLine, RecordedFacts } from './recorded-facts.ts';

/** What a node had logged when a fault gave it a reason to panic. */
export interface LogMark {
  /** The size of log.txt. */
  readonly logBytes: number;
  /** The forbidden lines in its other logs. */
  readonly forbiddenLines: readonly string[];
}

export const maxOfNode = 20;
/** No user accepts this many signatures one by one, so further ones cannot change a verdict. */
const maxSignaturesOfNode = 500;
const before = 3;
const after = 12;
const longest = 2_000;

/** Separates the lines that a node logged once a disk fault had reached it. */
export async function findAllForbiddenLines(
  directory: string,
  patternsByNode: ReadonlyMap<string, readonly RegExp[]>,
  marks: ReadonlyMap<string, LogMark>,
): Promise<Pick<RecordedFacts, 'forbiddenLines' | 'searchedLogLines' | 'linesAfterDiskFaults'>> {
  let searchedLogLines = 0;
  const forbiddenLines = await findForbiddenLines(directory, patternsByNode, marks, () => searchedLogLines++);
  const marked = new Map([...patternsByNode].filter(([node]) => marks.has(node)));
  const all = await findForbiddenLines(directory, marked);
  const later = all.filter(
    ({ file, line }) => !forbiddenLines.some((each) => each.file === file && each.line === line),
  );
  return { forbiddenLines, searchedLogLines, ...(later.length > 0 && { linesAfterDiskFaults: later }) };
}

/** Reads the logs line by line, because they may be larger than memory. */
export async function findForbiddenLines(
  directory: string,
  patternsByNode: ReadonlyMap<string, readonly RegExp[]>,
  marks: ReadonlyMap<string, LogMark> = new Map(),
  onLine: () => void = () => {},
): Promise<ForbiddenLine[]> {
  const found: ForbiddenLine[] = [];
  for (const [node, patterns] of patternsByNode) {
    const entries = await readdir(join(directory, 'nodes', node), { withFileTypes: true }).catch(() => []);
    const names = entries.filter((entry) => entry.isFile() && /\.(?:txt|log)$/.test(entry.name));
    const isKept = lineLimit();
    for (const { name } of names.toSorted((a, b) => a.name.localeCompare(b.name))) {
      const file = `nodes/${node}/${name}`;
      const mark = marks.get(node);
      const isOutput = name === 'log.txt';
      const isForbidden = (line: string): boolean =>
        matches(line, patterns) &&
        (isOutput || (mark?.forbiddenLines.includes(line.slice(0, longest)) ?? true)) &&
        isKept(line);
      const maxBytes = (isOutput ? mark?.logBytes : undefined) ?? Number.POSITIVE_INFINITY;
      const lines = maxBytes === 0 ? [] : await scan(join(directory, file), isForbidden, maxBytes, onLine);
      found.push(...lines.map((line) => ({ node, file, ...line })));
    }
  }
  return found;
}

/** Keeps the first few lines, and after them the first of each signature, so that an accepted line cannot crowd out another. */
function lineLimit(): (line: string) => boolean {
  const signatures = new Set<string>();
  let count = 0;
  return (line) => {
    const known = signatures.size;
    if (known < maxSignaturesOfNode) signatures.add(stableLine(line));
    return ++count <= maxOfNode || signatures.size > known;
  };
}

/** The forbidden lines of a log, as a {@link LogMark} holds them. */
export function matchingLines(log: string, patterns: readonly RegExp[]): readonly string[] {
  const lines = log.split(/\r\n?|\n/).filter((line) => matches(line, patterns));
  return lines.filter(lineLimit()).map((line) => line.slice(0, longest));
}

/** Uses search(), because test() on a global pattern would resume after its last match. */
function matches(line: string, patterns: readonly RegExp[]): boolean {
  return patterns.some((pattern) => line.search(pattern) !== -1);
}

async function scan(
  path: string,
  isForbidden: (line: string) => boolean,
  maxBytes: number,
  onLine: () => void,
) {
  const found: { line: number; text: string; context: string[] }[] = [];
  const input = createReadStream(path, { encoding: 'utf8', end: maxBytes - 1 });
  let [recent, number]: [string[], number] = [[], 0];
  for await (const whole of createInterface({ input, crlfDelay: Infinity })) {
    onLine();
    const [text, line] = [whole.slice(0, longest), ++number];
    for (const each of found.slice(-after)) if (line - each.line <= after) each.context.push(text);
    if (isForbidden(whole)) found.push({ line, text, context: [...recent, text] });
    recent = [...recent, text].slice(-before);
  }
  return found;
}

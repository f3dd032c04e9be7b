// Finds log lines that a system declares as forbidden, such as panics and failed assertions.

import { createReadStream } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { type LogMark, lineLimit, matchesAny, maxLineLength } from '../facts/node-logs.ts';
import type { ForbiddenLine, RecordedFacts } from '../facts/recorded-facts.ts';

const before = 3;
const after = 12;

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
        matchesAny(line, patterns) &&
        (isOutput || (mark?.forbiddenLines.includes(line.slice(0, maxLineLength)) ?? true)) &&
        isKept(line);
      const maxBytes = (isOutput ? mark?.logBytes : undefined) ?? Number.POSITIVE_INFINITY;
      const lines = maxBytes === 0 ? [] : await scan(join(directory, file), isForbidden, maxBytes, onLine);
      found.push(...lines.map((line) => ({ node, file, ...line })));
    }
  }
  return found;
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
    const [text, line] = [whole.slice(0, maxLineLength), ++number];
    for (const each of found.slice(-after)) if (line - each.line <= after) each.context.push(text);
    if (isForbidden(whole)) found.push({ line, text, context: [...recent, text] });
    recent = [...recent, text].slice(-before);
  }
  return found;
}

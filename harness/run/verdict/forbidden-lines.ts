// Finds log lines that a system declares as forbidden, such as panics and failed assertions.

import { createReadStream } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { type Checker, distinctViolations } from '../../../checkers/checker.ts';
import { stableLine } from '../../core/process/crash-site.ts';

export interface ForbiddenLine {
  readonly node: string;
  /** Relative to the run directory. */
  readonly file: string;
  /** 1-based. */
  readonly line: number;
  readonly text: string;
  /** The line and its surrounding lines. */
  readonly context: readonly string[];
}

/** What a node had logged when a fault gave it a reason to panic. Later lines are excused. */
export interface LogMark {
  /** The size of log.txt. */
  readonly logBytes: number;
  /** The forbidden lines in its other logs. */
  readonly forbiddenLines: readonly string[];
}

const maxOfNode = 20;
/** No user accepts this many signatures one by one, so further ones cannot change a verdict. */
const maxSignaturesOfNode = 500;
const before = 3;
const after = 12;
const longest = 2_000;

/** Reads the logs line by line, because they may be larger than memory. */
export async function findForbiddenLines(
  directory: string,
  patternsByNode: ReadonlyMap<string, readonly RegExp[]>,
  marks: ReadonlyMap<string, LogMark> = new Map(),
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
      const lines = maxBytes === 0 ? [] : await scan(join(directory, file), isForbidden, maxBytes);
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
): Promise<Omit<ForbiddenLine, 'node' | 'file'>[]> {
  const found: { line: number; text: string; context: string[]; missing: number }[] = [];
  const recent: string[] = [];
  const lines = createInterface({
    input: createReadStream(path, { encoding: 'utf8', end: maxBytes - 1 }),
    crlfDelay: Number.POSITIVE_INFINITY,
  });
  let number = 0;
  for await (const whole of lines) {
    number++;
    const text = whole.slice(0, longest);
    for (const each of found.slice(-after)) if (each.missing-- > 0) each.context.push(text);
    if (isForbidden(whole)) found.push({ line: number, text, context: [...recent, text], missing: after });
    recent.push(text);
    if (recent.length > before) recent.shift();
  }
  return found.map(({ line, text, context }) => ({ line, text, context }));
}

/** Any forbidden line is a violation. */
export function forbiddenLineChecker(
  lines: readonly ForbiddenLine[],
  nodes: readonly string[] = [],
  hasCrashes = false,
): Checker {
  return {
    name: 'logs',
    check: async () => {
      const [first] = lines;
      if (first === undefined)
        return {
          validity: 'valid',
          summary: `no forbidden log lines${hasCrashes ? ' outside of crash reports' : ''}`,
        };
      return {
        validity: 'invalid',
        summary: sentenceOf(
          first,
          lines.length > 1
            ? ` (${lines.length >= maxOfNode ? 'at least ' : ''}${lines.length} in total)`
            : '',
        ),
        violations: distinctViolations(
          lines.map((each) => ({ name: stableLine(each.text, nodes), sentence: sentenceOf(each) })),
        ),
        details: lines.map((each) => ({ ...each })),
      };
    },
  };
}

function sentenceOf({ node, file, line, text }: ForbiddenLine, total = ''): string {
  return `${node} logged a forbidden line${total}: ${text.trim().slice(0, 300)} (${file}:${line})`;
}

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

const maxOfNode = 20;
const before = 3;
const after = 12;
const longest = 2_000;

/** Reads the logs line by line, because they may be larger than memory. Only the first lines of each node are kept. */
export async function findForbiddenLines(
  directory: string,
  nodes: readonly string[],
  patterns: readonly RegExp[],
): Promise<ForbiddenLine[]> {
  const found: ForbiddenLine[] = [];
  for (const node of nodes) {
    const entries = await readdir(join(directory, 'nodes', node), { withFileTypes: true }).catch(() => []);
    const names = entries.filter((entry) => entry.isFile() && /\.(?:txt|log)$/.test(entry.name));
    let left = maxOfNode;
    for (const { name } of names.toSorted((a, b) => a.name.localeCompare(b.name))) {
      const file = `nodes/${node}/${name}`;
      const lines = await scan(join(directory, file), patterns, left);
      found.push(...lines.map((line) => ({ node, file, ...line })));
      left -= lines.length;
    }
  }
  return found;
}

async function scan(
  path: string,
  patterns: readonly RegExp[],
  max: number,
): Promise<Omit<ForbiddenLine, 'node' | 'file'>[]> {
  const found: { line: number; text: string; context: string[]; missing: number }[] = [];
  const recent: string[] = [];
  const lines = createInterface({
    input: createReadStream(path, 'utf8'),
    crlfDelay: Number.POSITIVE_INFINITY,
  });
  let number = 0;
  for await (const whole of lines) {
    number++;
    const text = whole.slice(0, longest);
    for (const each of found) if (each.missing-- > 0) each.context.push(text);
    // Use search(), because test() on a global pattern would resume after its last match.
    if (found.length < max && patterns.some((pattern) => whole.search(pattern) !== -1))
      found.push({ line: number, text, context: [...recent, text], missing: after });
    recent.push(text);
    if (recent.length > before) recent.shift();
  }
  return found.map(({ line, text, context }) => ({ line, text, context }));
}

/** Any forbidden line is a violation. */
export function forbiddenLineChecker(
  lines: readonly ForbiddenLine[],
  nodes: readonly string[] = [],
): Checker {
  return {
    name: 'logs',
    check: async () => {
      const [first] = lines;
      if (first === undefined) return { validity: 'valid', summary: 'no forbidden log lines' };
      return {
        validity: 'invalid',
        summary: sentenceOf(first, lines.length > 1 ? ` (${lines.length} in total)` : ''),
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

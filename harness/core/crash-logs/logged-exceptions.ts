// Finds every exception with a stack in a piece of a log, whether or not the process survived it. Pure.

import { type FatalException, findFatalException, frameLine } from './fatal-exception.ts';
import { parseGoFrames } from './go-frames.ts';

export interface ParsedException extends Omit<FatalException, 'runtime'> {
  readonly runtime: FatalException['runtime'] | 'go' | 'php' | 'ruby';
}

/** The lines of one exception with its causes, and of what was logged just before it. */
export interface ExceptionText {
  readonly lines: readonly string[];
  readonly parse: () => ParsedException | undefined;
}

interface Format {
  /** The first line that tells a stack of this format. */
  readonly marker: RegExp;
  /** The index after the exception's last line. */
  readonly end: (lines: readonly string[], marked: number) => number;
  /** `marked` is the index of the marker. */
  readonly parse: (lines: readonly string[], marked: number) => ParsedException | undefined;
}

/** A message may take several lines above its stack. */
const maxLinesAbove = 8;
const traceback = 'Traceback (most recent call last):';
const pythonLink = /^(?:During handling of the above exception|The above exception was the direct cause)/;
const rubyCaller = /^\s+(?:from )?\S+:\d+:in [`']/;
const rubyFrame = /^\s*(?:from )?(\S+):(\d+):in [`'](.+?)'/;

function endOf(lines: readonly string[], from: number, continues: RegExp): number {
  let end = from + 1;
  while (end < lines.length && continues.test(lines[end] ?? '')) end++;
  return end;
}

/** A chain of tracebacks is one exception. */
function endOfTraceback(lines: readonly string[], marked: number): number {
  const end = endOf(lines, marked, /^(?:\s|$)/) + 1;
  const following = lines.slice(end, end + maxLinesAbove);
  const next = following.findIndex((line) => line.endsWith(traceback));
  const isChained = next > 0 && following.slice(0, next).some((line) => pythonLink.test(line));
  return isChained ? endOfTraceback(lines, end + next) : end;
}

const formats: readonly Format[] = [
  {
    marker: /^ {2}\+ Exception Group Traceback /,
    end: (lines, marked) => endOf(lines, marked, /^ +[|+]/),
    parse: (lines) => findFatalException(lines),
  },
  {
    marker: /Traceback \(most recent call last\):$/,
    end: endOfTraceback,
    // A logger may put its prefix before the first line.
    parse: (lines, marked) => findFatalException(lines.with(marked, traceback)),
  },
  {
    marker: frameLine,
    end: (lines, marked) => endOf(lines, marked, /^(?:\s|[}\]]|Caused by: )/),
    parse: (lines) => findFatalException(lines),
  },
  {
    marker: /^goroutine \d+ \[running/,
    end: (lines, marked) => endOf(lines, marked, /^(?:\t|\S+\(.*\)$|created by )/),
    parse: goPanic,
  },
  { marker: /^Stack trace:$/, end: (lines, marked) => endOf(lines, marked, /^#\d+ /), parse: phpException },
  {
    marker: rubyCaller,
    end: (lines, marked) => endOf(lines, marked, rubyCaller),
    parse: rubyException,
  },
];

const stackMark = /Traceback \(most|(?:\n|\\n)(?:[ \t]+at |\\tat |goroutine \d|Stack trace:)|:\d+:in [`']/;

/** Most logs have no stack at all, and this is much faster than splitting them into lines. */
export function mayHaveStack(log: string): boolean {
  return stackMark.test(log);
}

/** The exceptions whose stacks begin before the line `limit`, and the index from which to continue with more lines. */
export function splitExceptions(
  lines: readonly string[],
  limit = lines.length,
): { readonly found: readonly ExceptionText[]; readonly rest: number } {
  const found: ExceptionText[] = [];
  let previousEnd = 0;
  for (let at = 0; at < limit; at++) {
    const line = lines[at] ?? '';
    if (line.startsWith('{') && mayHaveStack(line)) {
      found.push(...stringsIn(line).flatMap((text) => splitExceptions(text.split('\n')).found));
      previousEnd = at + 1;
    }
    const format = formats.find(({ marker }) => marker.test(line));
    if (format === undefined) continue;
    const from = Math.max(previousEnd, at - maxLinesAbove);
    previousEnd = format.end(lines, at);
    const [own, marked] = [lines.slice(from, previousEnd), at - from];
    found.push({ lines: own, parse: () => format.parse(own, marked) });
    at = previousEnd - 1;
  }
  return { found, rest: Math.max(previousEnd, limit - maxLinesAbove) };
}

/** A structured logger puts a whole stack into one string of a JSON line. */
function stringsIn(line: string): readonly string[] {
  const strings: string[] = [];
  try {
    JSON.parse(line, (_, value: unknown) => {
      if (typeof value === 'string') strings.push(value);
    });
  } catch {
    // Any line may begin with a brace.
  }
  return strings;
}

function goPanic(lines: readonly string[], marked: number): ParsedException | undefined {
  const start = lines.findLastIndex((line, i) => i < marked && /\bpanic\b/i.test(line));
  const message = lines[start]?.replace(/^.*?\bpanic(?: serving \S+| recovered)?:? */i, 'panic: ');
  const frames = parseGoFrames(lines).filter(({ file }) => file?.endsWith('.go'));
  // The frames above the panic belong to the function that recovered.
  const raised = frames.slice(frames.findLastIndex((frame) => frame.function === 'panic') + 1);
  return message === undefined ? undefined : { runtime: 'go', start, message, frames: raised };
}

/** Each line of PHP's trace has a function and the place from which it was called. */
function phpException(lines: readonly string[], marked: number): ParsedException | undefined {
  const [, message, file, line] =
    /(?<![\w\\])([\w\\]*(?:Error|Exception)\b.*) in (\S+):(\d+)$/.exec(lines[marked - 1] ?? '') ?? [];
  if (message === undefined || file === undefined) return undefined;
  const calls = lines
    .slice(marked + 1)
    .map((text) => /^#\d+ (?:(\S+)\((\d+)\): |\[.*?\]: )?([^(]+)/.exec(text) ?? []);
  const frames = [[undefined, file, line], ...calls].flatMap(([, path, number], i) =>
    path === undefined ? [] : { function: calls[i]?.[3] ?? '{main}', file: path, line: Number(number) },
  );
  return { runtime: 'php', start: marked - 1, message, frames };
}

function rubyException(lines: readonly string[], marked: number): ParsedException | undefined {
  const start = lines.findLastIndex(
    (line, i) => i < marked && /\([A-Z][\w:]+\)$|[A-Z]\w*(?:Error|Exception)\b/.test(line),
  );
  const header = lines[start];
  if (header === undefined) return undefined;
  const frames = lines.slice(start).flatMap((text) => {
    const [, file, line, name = ''] = rubyFrame.exec(text) ?? [];
    return file === undefined ? [] : { function: name, file, line: Number(line) };
  });
  const message = header.replace(/^\S+:\d+:in .+?': (.*) \(([\w:]+)\)$/, '$2: $1');
  return { runtime: 'ruby', start, message, frames };
}

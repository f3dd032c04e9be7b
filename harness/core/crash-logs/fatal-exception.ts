// Finds the exception that ended a Node.js, Python or Java process in its log, with its stack.

export interface LoggedFrame {
  readonly function: string;
  readonly file?: string;
  readonly line?: number;
}

export interface FatalException {
  readonly runtime: 'node' | 'python' | 'java';
  /** The index of its first line. */
  readonly start: number;
  /** For a Python exception group, the message and frames come from its first leaf exception. */
  readonly message: string;
  /** Innermost first. In Node.js and Java, the root cause's frames. */
  readonly frames: readonly LoggedFrame[];
}

/** Node.js prints its version after an uncaught exception. */
const nodeTrailer = /^Node\.js v\d+\.\d+\.\d+/;
/** A launcher such as npm reports the exit after that. */
const maxLauncherLines = 12;
const maxMessageLines = 40;
const maxShutdownLines = 20;
const shutdownLine =
  /\b(?:clos(?:ing|ed)|stopp(?:ing|ed)|exit(?:ing|ed)|shut(?:ting)? ?down|clean(?:ing)? ?up|bye)\b/i;
const errorWord = /\b(?:error|fatal|critical|panic|cannot|failed)\b/i;
const tracebackStart = /^Traceback \(most recent call last\):/;
const groupStart = /^ {2}\+ Exception Group Traceback \(most recent call last\):/;
const groupEnd = /^ +\+-{8,}$/;
export const frameLine = /^\s+at \S.*(?:\)|:\d+|\])(?: \{|,)?$/;
export const causeLine = /^(?:Caused by|\s+\[cause\]): /;
const continuation = /^(?:\s|$|[}\]]|Caused by: |Emitted 'error' event)/;
const exceptionName = /^(?:Exception in thread |[\w.$]*(?:Error|Exception)\b)/;

/** Servers also log the exceptions that they survive, so one counts only if nothing but a shutdown follows it. */
export function findFatalException(lines: readonly string[]): FatalException | undefined {
  const trailer = lines.findLastIndex((line) => nodeTrailer.test(line));
  if (trailer !== -1 && lines.length - trailer <= maxLauncherLines)
    return uncaughtInNode(lines.slice(0, trailer));
  const traceback = lines.findLastIndex((line) => tracebackStart.test(line));
  const lastFrame = lines.findLastIndex((line) => frameLine.test(line));
  const group = lines.findLastIndex((line) => groupStart.test(line));
  if (group > Math.max(traceback, lastFrame)) return pythonGroup(lines, group);
  if (traceback > lastFrame) return pythonException(lines, traceback);
  if (lastFrame === -1 || !isShutdown(lines.slice(lastFrame))) return undefined;
  return exceptionAt(lines, headerAbove(lines, lastFrame));
}

function isShutdown(lines: readonly string[]): boolean {
  const messages = lines.filter((line) => !continuation.test(line));
  return messages.length <= maxShutdownLines && messages.every(isFarewell);
}

/** Whether the line says only that the process is shutting down. */
export function isFarewell(line: string): boolean {
  return /\bExiting JVM\b/.test(line) || (shutdownLine.test(line) && !errorWord.test(line));
}

function uncaughtInNode(lines: readonly string[]): FatalException | undefined {
  const caret = lines.findLastIndex((line) => /^\s*\^+$/.test(line));
  const lastFrame = lines.findLastIndex((line) => frameLine.test(line));
  if (lastFrame > caret) return exceptionAt(lines, headerAbove(lines, lastFrame));
  // A thrown value that is not an Error has no stack, and follows the quoted source line.
  const start = lines.findIndex((line, i) => i > caret && /\w/.test(line));
  return caret === -1 ? undefined : exceptionAt(lines, start);
}

/** The line that names the exception. Its message may take several lines. */
function headerAbove(lines: readonly string[], frame: number): number {
  const nearest = lines.findLastIndex((line, i) => i < frame && !continuation.test(line));
  if (/(?:Error|Exception)\b/.test(lines[nearest] ?? '')) return nearest;
  for (let at = nearest; at >= 0 && nearest - at < maxMessageLines; at--) {
    const line = lines[at] ?? '';
    if (frameLine.test(line) || /^ {0,200}\^+$/.test(line)) break;
    if (exceptionName.test(line)) return at;
  }
  return nearest;
}

function exceptionAt(lines: readonly string[], start: number): FatalException | undefined {
  if (start === -1) return undefined;
  const own = lines.slice(start);
  const outer = firstStack(own);
  const cause = own.findLastIndex((line) => causeLine.test(line));
  const runtime = outer.some((line) => javaFrame(line) !== undefined) ? 'java' : 'node';
  const root = cause === -1 ? [] : runtime === 'java' ? javaRootStack(own) : firstStack(own.slice(cause));
  const parse = runtime === 'java' ? javaFrame : nodeFrame;
  const frames = (root.length > 0 ? root : outer).flatMap((line) => parse(line) ?? []);
  // Rust's backtraces also have lines that begin with `at`.
  if (own.some((line) => line === 'stack backtrace:' || line === 'Stack backtrace:')) return undefined;
  const [first = '', second = ''] = own.map((line) => line.trim()).filter(Boolean);
  const isContinued = first.endsWith(':') && !second.startsWith('at ');
  return { runtime, start, message: isContinued ? `${first} ${second}` : first, frames };
}

/** Java leaves out the frames that a cause shares with the exception that wraps it, and says how many they are. */
function javaRootStack(lines: readonly string[]): readonly string[] {
  const starts = lines.flatMap((line, i) => (i === 0 || line.startsWith('Caused by: ') ? i : []));
  return starts.reduce((outer: readonly string[], start, i) => {
    const section = lines.slice(start, starts[i + 1]);
    const suppressed = section.findIndex((line) => /^\s+Suppressed: /.test(line));
    const own = suppressed === -1 ? section : section.slice(0, suppressed);
    const [, shared = 0] = /^\s+\.\.\. (\d+) (?:more|common frames omitted)/m.exec(own.join('\n')) ?? [];
    return [...firstStack(own), ...outer.slice(Math.max(0, outer.length - Number(shared)))];
  }, []);
}

function firstStack(lines: readonly string[]): readonly string[] {
  const from = lines.findIndex((line) => frameLine.test(line));
  if (from === -1) return [];
  const to = lines.findIndex((line, i) => i > from && !frameLine.test(line));
  return lines.slice(from, to === -1 ? undefined : to);
}

function nodeFrame(text: string): LoggedFrame | undefined {
  const [, name = '<anonymous>', file, line] =
    /^\s+at (?:async )?(?:(.+?)(?: \[as .+?\])? \()?(?:file:\/\/)?(.+?):(\d+):\d+\)?(?: \{|,)?$/.exec(text) ??
    [];
  return file === undefined ? undefined : { function: name, file, line: Number(line) };
}

function javaFrame(text: string): LoggedFrame | undefined {
  const [, name, file, line] = /^\s+at (?:\S*\/)?([^\s/(]+)\((?:([^:()]+):(\d+)|[\w .]+)\)/.exec(text) ?? [];
  if (name === undefined) return undefined;
  return file === undefined ? { function: name } : { function: name, file, line: Number(line) };
}

function pythonException(lines: readonly string[], start: number): FatalException | undefined {
  const end = lines.findIndex((line, i) => i > start && /^\S/.test(line));
  const message = lines[end];
  if (message === undefined || !isShutdown(lines.slice(end + 1))) return undefined;
  return { runtime: 'python', start, message, frames: pythonFrames(lines.slice(start, end)).toReversed() };
}

function pythonGroup(lines: readonly string[], start: number): FatalException | undefined {
  const end = lines.findLastIndex((line) => groupEnd.test(line));
  if (end < start || !isShutdown(lines.slice(end + 1))) return undefined;
  const leaf = firstLeaf(lines.slice(start, end), '  ');
  return leaf && { runtime: 'python', start, ...leaf };
}

/** Python prints an exception of a group behind `indent` and a bar, and its members two columns further right. */
function firstLeaf(
  lines: readonly string[],
  indent: string,
): Pick<FatalException, 'message' | 'frames'> | undefined {
  const isOwn = (line: string): boolean => line.startsWith(`${indent}|`);
  const chain = lines.filter(isOwn).map((line) => line.slice(indent.length + 2));
  // The last exception of a chain is the one that was raised.
  const own = chain.slice(chain.findLastIndex((line) => /^(?:Exception Group )?Traceback \(/.test(line)) + 1);
  const frames = pythonFrames(own).toReversed();
  const members = lines.findLastIndex((line) => line.startsWith(`${indent}+-+`));
  if (members <= lines.findLastIndex(isOwn)) {
    const message = own.find((line) => /^\S/.test(line));
    return message === undefined ? undefined : { message, frames };
  }
  const next = lines.findIndex((line, i) => i > members && line.startsWith(`${indent}  +--`));
  const leaf = firstLeaf(lines.slice(members + 1, next === -1 ? undefined : next), `${indent}  `);
  // A member that was never raised has no frames of its own.
  return leaf?.frames.length === 0 ? { ...leaf, frames } : leaf;
}

/** Whether this line of a Python exception group is a separator, a heading or a message, and not part of a frame. */
export function isGroupOutline(line: string): boolean {
  return /^ +(?:\+-[-+]-|\| \S)/.test(line);
}

/** In the order of the lines. */
export function pythonFrames(lines: readonly string[]): readonly Required<LoggedFrame>[] {
  return lines.flatMap((text) => {
    const [, file = '', line, name] = /^ +File "(.*)", line (\d+),? in (.+)/.exec(text) ?? [];
    return name === undefined ? [] : { function: name, file, line: Number(line) };
  });
}

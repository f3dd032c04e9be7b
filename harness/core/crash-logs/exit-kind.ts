// Tells how a process ended, from its signal and its fatal error. Errors that it logged and survived do not count.

import { constants } from 'node:os';
import type { UnexpectedExit } from '../environment.ts';
import { isOutageText } from '../outage-errors.ts';
import { findCrashReport } from './crash-report.ts';
import { exceptionOf } from './crash-site.ts';
import { causeLine, type FatalException, frameLine, isFarewell } from './fatal-exception.ts';
import type { ParsedException } from './logged-exceptions.ts';
import { excerptParts, reportsError, significantLines } from './process-log.ts';

/**
 * `bug`: a memory fault or a programming error. `abort`: a failed assertion, a panic or another signal. `outage`: an uncaught error
 * that says that a service was out of reach. `error`: any other uncaught error. `exit`: an exit code, with any message.
 */
export type ExitKind = 'bug' | 'abort' | 'outage' | 'error' | 'exit';

type Exit = Pick<UnexpectedExit, 'code' | 'signal' | 'lastWords' | 'hasListedOutage'>;

const faultSignals = ['SIGSEGV', 'SIGBUS', 'SIGILL', 'SIGFPE', 'SIGSYS'];
const stopSignals = ['SIGKILL', 'SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP'];
const service = '(?:database|db|broker|primary|server|service|backend|upstream)';
/** How a program says in its own words what a library's outage error says. */
const lostService = new RegExp(
  String.raw`\blost (?:the |its )?${service}\b(?! \w)|\b${service} (?:is )?(?:down|gone|unreachable|unavailable)\b`,
  'i',
);
/** A line that gives no reason of its own. */
const givingUp = /\bgiving up\b[^:]*$/i;

export const programmingError = new RegExp(
  [
    // JavaScript and Python. A broken connection makes `fetch` throw a TypeError too.
    String.raw`\b(?:Type|Reference|Range|Key|Index|Attribute|Name|UnboundLocal|ZeroDivision|Recursion)Error\b(?!: (?:fetch failed|terminated)\b)`,
    // Java, .NET, Ruby and PHP
    String.raw`\b(?:NullPointer|NullReference|\w*IndexOutOf(?:Bounds|Range)|ClassCast|InvalidCast|ConcurrentModification|Arithmetic|KeyNotFound)Exception\b`,
    String.raw`\b(?:StackOverflow|NoMethod|DivisionByZero)Error\b|\bon null\b`,
    // Go and Rust
    String.raw`\bruntime error: |\bconcurrent map |\bnil map\b|\binterface conversion: |\bclose of (?:closed|nil) channel|\bsend on closed channel`,
    String.raw`\bindex out of bounds\b|\bon a .None. value|\battempt to \w+ (?:with overflow|by zero)`,
    // Memory faults that a runtime or an allocator reports itself
    String.raw`Sanitizer\b|\bSIG(?:SEGV|BUS)\b|\bSegmentation fault\b|crashed by signal: (?:11|7)\b|^(?:free|malloc|realloc|munmap_chunk)\(\): |^double free|^corrupted |stack smashing|buffer overflow detected`,
  ].join('|'),
  'm',
);
export const failedAssertion =
  /\bAssertion(?:Error|Failed\w*)\b|\bassertion\b.*\b(?:failed|failure)\b|\binvariant\b/i;
/** How a read from a closed connection ends in Java, .NET, Python and Ruby. Python's `pickle` says more about a truncated file. */
export const endOfFile = /\b(?:EOF|EndOfStream)Exception\b|\bEOFError(?:$|\)|: end of file)/m;
/** How .NET, PHP and Ruby begin the report of an uncaught exception. */
const otherUncaught = /^Unhandled exception\. |\bFatal error: +Uncaught |^\S+\.rb:\d+:in .*\([\w:]+\)$/;

export function exitKind(exit: Exit): ExitKind {
  if (faultSignals.includes(signalOf(exit) ?? '')) return 'bug';
  const { text, cause = '', kind } = fatalErrorOf(exit);
  if (programmingError.test(text)) return 'bug';
  if (failedAssertion.test(text)) return 'abort';
  const isListed = text !== '' && exit.hasListedOutage === true;
  const isOutage = isListed || endOfFile.test(text) || isOutageText(`${text}\n${cause}`);
  return kind !== 'exit' && isOutage ? 'outage' : kind;
}

/** No flag or missing file explains such an end, even before the process has served. */
export function hadMemoryFault(exit: Omit<Exit, 'lastWords'>): boolean {
  return ['SIGSEGV', 'SIGBUS'].includes(signalOf(exit) ?? '');
}

/** Whether the process chose to stop because it could not do its work. */
export function hasGivenUp(exit: Exit): boolean {
  return ['exit', 'outage'].includes(exitKind(exit));
}

export function hasFailedAssertion(exit: Exit): boolean {
  return failedAssertion.test(fatalErrorOf(exit).text);
}

/** Whether nothing tells the exit from one that other tooling has asked for. A host shows no exit status. */
export function mayBeRequested(exit: Exit): boolean {
  const isStatusUnknown = exit.code === null && exit.signal === null;
  return (isPlainStop(exit) || isStatusUnknown) && fatalErrorOf(exit).text === '';
}

/** Its fatal error with any cause, or else its last message before it shut down. It survived the errors before that. */
export function reasonOf(exit: Exit): string {
  const { text, cause = '' } = fatalErrorOf(exit);
  if (text !== '') return `${text}\n${cause}`;
  const messages = significantLines(excerptParts(exit.lastWords).end)
    .join('\n')
    .split(/\n(?=\S)/);
  const last = messages.findLastIndex((message) => !isFarewell(message) && !givingUp.test(message));
  const message = messages[last] ?? '';
  // "Connection closed" is the reason, unless it only follows an error.
  return reportsError(message) ? message : messages.slice(Math.max(0, last)).join('\n');
}

/** Whether the process says that a service was out of reach. */
export function blamesOutage(exit: Exit): boolean {
  const reason = reasonOf(exit);
  const saysSo = isOutageText(reason) || lostService.test(reason);
  return saysSo || exitKind(exit) === 'outage' || exit.hasListedOutage === true;
}

/** Whether a process that was told to stop did just that. */
export function isPlainStop(exit: Omit<Exit, 'lastWords'>): boolean {
  return exit.code === 0 || stopSignals.includes(signalOf(exit) ?? '');
}

/** Shells report a signal as 128 plus its number. */
function signalOf({ code, signal }: Omit<Exit, 'lastWords'>): string | undefined {
  return signal ?? Object.entries(constants.signals).find(([, number]) => number + 128 === code)?.[0];
}

interface FatalError {
  /** Without stack frames. */
  readonly text: string;
  /** An earlier error, which can only show that this one is an outage. */
  readonly cause?: string | undefined;
  /** Unless the text says more. */
  readonly kind: 'abort' | 'error' | 'exit';
}

export function fatalErrorOf(seen: Exit): FatalError {
  const exit = { ...seen, lastWords: withoutAftermath(seen.lastWords) };
  const signal = signalOf(exit);
  const { lines, end } = excerptParts(exit.lastWords);
  const exception = exceptionOf(exit);
  if (exception !== undefined)
    return { ...textOf(exception, lines), kind: wasUncaught(exception, lines) ? 'error' : 'exit' };
  const last = significantLines(end).findLast((line) => !/^\s|^#\d|^Stack trace:/.test(line)) ?? '';
  if (otherUncaught.test(last)) return { text: last, kind: 'error' };
  const report = findCrashReport(end.split(/\r?\n/));
  // SIGKILL strikes without warning, and a panic in Go ends with an exit code, so the log explains neither.
  const isUnexplained =
    signal === 'SIGKILL' || (signal !== undefined && report?.reason.startsWith('panic: '));
  if (signal !== undefined || exit.code === null)
    return { text: isUnexplained ? '' : (report?.reason ?? ''), kind: 'abort' };
  const isFatal =
    report !== undefined && (endsProcess(report.reason, exit.code) || report.reason.includes(last.trim()));
  return isFatal ? { text: report.reason, kind: 'abort' } : { text: '', kind: 'exit' };
}

/** Go and Rust exit with codes of their own after a panic, and a sanitizer stops at its first error. */
function endsProcess(reason: string, code: number): boolean {
  if (/^(?:panic|fatal error): /.test(reason)) return code === 2;
  return reason.includes('panicked at ') ? code === 101 : reason.includes('Sanitizer');
}

/** What Python and its libraries print after the first line of an uncaught exception. */
const pythonAftermath =
  /^(?:Unclosed |Task was destroyed|(?:client_session|connector|connections|task|future): |\S+:\d+: \w+Warning: |\w+Warning: |(?:DETAIL|HINT|CONTEXT|LINE \d+): |\[(?:SQL|parameters): |\(Background on this error)/;
const maxAssertionLines = 40;

function withoutAftermath(log: string): string {
  if (!log.includes('Traceback (most recent call last)')) return log;
  const lines = log.split('\n').filter((line) => !pythonAftermath.test(line));
  const frame = lines.findLastIndex((line) => line.startsWith('  File "'));
  const message = lines.findIndex((line, i) => i > frame && /^\S/.test(line));
  const isAssertion =
    lines[message]?.startsWith('AssertionError') && lines.length - message < maxAssertionLines;
  return (isAssertion ? lines.slice(0, message + 1) : lines).join('\n');
}

/** The lines of a message, and of an error's dump those with a code or another error. */
const tellingLine =
  /^\S|^\s+(?:\[cause\]|cause|code|status(?:Code)?): |^\s+\w*(?:Error|Exception)(?: \[\w+\])?: (?!true|false)/;
/** These errors say nothing by themselves, so the one that was being handled decides. */
const genericError = /^(?:Exception|RuntimeError|[\w.]*Retry\w*)\b/;

export function textOf(
  { runtime, start, message }: ParsedException,
  lines: readonly string[],
): Pick<FatalError, 'text' | 'cause'> {
  if (runtime !== 'python') {
    const lastFrame = lines.findLastIndex((line) => frameLine.test(line));
    const isOfShutdown = (line: string, i: number): boolean =>
      i > lastFrame && /^\S/.test(line) && !causeLine.test(line) && isFarewell(line);
    const own = lines.filter((line, i) => i >= start && tellingLine.test(line) && !isOfShutdown(line, i));
    return { text: [message, ...own].join('\n') };
  }
  const [link = '', cause] = lines
    .slice(0, start)
    .filter((line) => /^\S/.test(line))
    .toReversed();
  const hasCause =
    link.startsWith('The above exception was the direct cause') ||
    (link.startsWith('During handling of the above') && genericError.test(message));
  return { text: message, cause: hasCause ? cause : undefined };
}

/** Otherwise the program caught the exception, printed it and exited. */
function wasUncaught({ runtime, message, frames }: FatalException, lines: readonly string[]): boolean {
  if (runtime === 'node') return lines.some((line) => /^Node\.js v\d/.test(line));
  if (runtime === 'java') return message.startsWith('Exception in thread ');
  // A traceback begins in the function that caught the exception.
  const isGroup = lines.some((line) => line.includes('Exception Group Traceback'));
  return isGroup || /^(?:<module>|_run_module_as_main)$/.test(frames.at(-1)?.function ?? '<module>');
}
